CREATE TABLE account (id int PRIMARY KEY, balance int);
INSERT INTO account VALUES (7, 100), (8, 500);

-- worker A: id = 7, amount = 70
-- worker B: id = 7, amount = 50
UPDATE account SET balance = balance - :amount WHERE id = :id;

-- result
SELECT id, balance FROM account;
-- never
SELECT id, balance FROM account WHERE balance < 0;
