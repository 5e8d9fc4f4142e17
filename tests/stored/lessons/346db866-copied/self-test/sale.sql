CREATE TABLE stock (id int PRIMARY KEY, qty int NOT NULL);
INSERT INTO stock VALUES (7, 1);

-- no lock
-- worker A, B
UPDATE stock SET qty = qty - 1 WHERE id = 7 AND qty > 0;

-- never
SELECT id, qty FROM stock WHERE qty < 0;
