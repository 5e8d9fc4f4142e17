CREATE TABLE orders (id int PRIMARY KEY, state varchar(9) NOT NULL, pay_by bigint NOT NULL);
INSERT INTO orders VALUES (1, 'pending', :now + 900);

-- no lock
-- worker Pay
UPDATE orders SET state = 'paid' WHERE id = 1;

-- worker Reaper
UPDATE orders SET state = 'expired' WHERE id = 1 AND state = 'pending' AND pay_by < :now; -- ends the job
