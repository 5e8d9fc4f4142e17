ALTER TABLE account ADD fence bigint NOT NULL DEFAULT 0;
SELECT balance FROM account WHERE id = :id AND balance >= :amount;
UPDATE account SET balance = :balance - :amount, fence = :token WHERE id = :id AND fence < :token;
