CREATE TABLE account (id int PRIMARY KEY, balance int NOT NULL, settled int NOT NULL DEFAULT 0);
INSERT INTO account VALUES (7, 100, 0);

-- no lock
-- worker A, B: id = 7, sum = 30, day = 20270131
UPDATE account SET balance = balance + :sum, settled = :day WHERE id = :id AND settled < :day;

-- never
SELECT id FROM account WHERE balance > 130;
