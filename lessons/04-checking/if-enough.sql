CREATE TABLE card (id int PRIMARY KEY, balance int NOT NULL);
INSERT INTO card VALUES (7, 100);

-- no lock
-- worker A, B
UPDATE card SET balance = balance - 80 WHERE id = 7 AND balance >= 80;

-- never
SELECT id, balance FROM card WHERE balance < 0;
