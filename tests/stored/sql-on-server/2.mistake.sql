CREATE TABLE account (id int PRIMARY KEY, balance int);
INSERT INTO account VALUES (7, 100);
-- worker A, B: id = 7, amount = 30
DELETE FORM account;
