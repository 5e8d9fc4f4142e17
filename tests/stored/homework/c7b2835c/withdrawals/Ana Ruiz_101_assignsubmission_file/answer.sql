UPDATE account SET balance = balance - :amount WHERE id = :id AND balance >= :amount;
