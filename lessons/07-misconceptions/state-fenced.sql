CREATE TABLE orders (id int PRIMARY KEY, state varchar(8), fence bigint NOT NULL DEFAULT 0);
INSERT INTO orders VALUES (7, 'open', 0);

-- worker A: state = 'paid'
-- worker B: state = 'refunded'
UPDATE orders SET state = :state, fence = :token WHERE id = 7 AND fence < :token AND state <> 'refunded';

-- result
SELECT id, state FROM orders;
