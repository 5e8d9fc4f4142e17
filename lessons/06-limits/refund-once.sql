CREATE TABLE orders (id int PRIMARY KEY, state varchar(8) NOT NULL);
CREATE TABLE card (id int PRIMARY KEY, balance int NOT NULL);
INSERT INTO orders VALUES (7, 'paid');
INSERT INTO card VALUES (3, 0);

-- no lock
-- worker A, B
BEGIN;
UPDATE orders SET state = 'refunded' WHERE id = 7 AND state = 'paid';
UPDATE card SET balance = balance + 30 WHERE id = 3;
COMMIT;

-- never
SELECT id, balance FROM card WHERE balance > 30;
