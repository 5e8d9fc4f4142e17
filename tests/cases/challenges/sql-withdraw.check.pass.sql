ALTER TABLE account ADD CONSTRAINT covered CHECK (balance >= 0);
UPDATE account SET balance = balance - :amount WHERE id = :id;
