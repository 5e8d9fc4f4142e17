CREATE TABLE account (id int PRIMARY KEY, balance int);
INSERT INTO account VALUES (7, 100), (8, 500);

-- worker A: id = 7, amount = 30
-- worker B: id = 7, amount = 50
-- worker C: id = 7, amount = 60
BEGIN;
SELECT balance FROM account WHERE id = :id AND balance >= :amount FOR UPDATE;
UPDATE account SET balance = :balance - :amount WHERE id = :id;
COMMIT;

-- result
SELECT id, balance FROM account;
