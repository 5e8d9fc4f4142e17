BEGIN;
SELECT balance FROM account WHERE id = :id LIMIT 1 FOR UPDATE;
SELECT 1 WHERE :balance >= :amount;
UPDATE account SET balance = :balance - :amount WHERE id = :id;
COMMIT;
