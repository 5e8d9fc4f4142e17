CREATE TABLE account (id int PRIMARY KEY, balance int NOT NULL, fence bigint NOT NULL DEFAULT 0);
CREATE TABLE paid (order_id int PRIMARY KEY);
INSERT INTO account VALUES (7, 100, 0);

-- B is the second try, with a higher token.
-- worker A, B: order_id = 7
BEGIN;
INSERT INTO paid VALUES (:order_id);
UPDATE account SET balance = balance - 30, fence = :token WHERE id = 7 AND fence < :token;
COMMIT;

-- result
SELECT id, balance FROM account;
-- never
SELECT id FROM account WHERE balance < 70;
