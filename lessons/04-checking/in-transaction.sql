CREATE TABLE card (id int PRIMARY KEY, balance int NOT NULL);
INSERT INTO card VALUES (7, 100);

-- no lock
-- worker A, B
BEGIN;
SELECT balance FROM card WHERE id = 7;
SELECT 1 WHERE :balance >= 80;
UPDATE card SET balance = balance - 80 WHERE id = 7;
COMMIT;

-- never
SELECT id, balance FROM card WHERE balance < 0;
