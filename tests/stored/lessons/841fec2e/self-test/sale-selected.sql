CREATE TABLE stock (id int PRIMARY KEY, qty int NOT NULL);
INSERT INTO stock VALUES (7, 1);

-- no lock
-- worker A, B
BEGIN;
SELECT qty FROM stock WHERE id = 7;
SELECT 1 WHERE :qty > 0;
UPDATE stock SET qty = qty - 1 WHERE id = 7;
COMMIT;

-- never
SELECT id, qty FROM stock WHERE qty < 0;
