CREATE TABLE account (id int PRIMARY KEY, balance int NOT NULL);
CREATE TABLE settled (account int, day int, PRIMARY KEY (account, day));
INSERT INTO account VALUES (7, 100);

-- no lock
-- C settles the next day, and may overtake both.
-- worker A, B: id = 7, sum = 30, day = 20270130
-- worker C: id = 7, sum = 5, day = 20270131
BEGIN;
INSERT INTO settled VALUES (:id, :day);
UPDATE account SET balance = balance + :sum WHERE id = :id;
COMMIT;

-- result
SELECT id, balance FROM account;
-- never
SELECT id FROM account WHERE balance > 135;
