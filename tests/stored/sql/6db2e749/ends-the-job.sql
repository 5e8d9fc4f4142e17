CREATE TABLE orders (id int PRIMARY KEY, state varchar(9) NOT NULL, until_at bigint NOT NULL);
INSERT INTO orders VALUES (1, 'pending', :now + 900);
-- no lock
-- worker Pay
UPDATE orders SET state = 'paid' WHERE id = 1 AND state = 'pending';
-- worker Reaper
UPDATE orders SET state = 'expired' WHERE id = 1 AND state = 'pending' AND until_at < :now; -- ends the job
-- result
SELECT id, state FROM orders;
