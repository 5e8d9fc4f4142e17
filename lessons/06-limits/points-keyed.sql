CREATE TABLE customer (id int PRIMARY KEY, points int NOT NULL);
CREATE TABLE earned (order_id int PRIMARY KEY);
INSERT INTO customer VALUES (1, 0);

-- no lock
-- worker A, B: order_id = 7
BEGIN;
INSERT INTO earned VALUES (:order_id);
UPDATE customer SET points = points + 10 WHERE id = 1;
COMMIT;

-- result
SELECT id, points FROM customer;
-- never
SELECT id FROM customer WHERE points > 10;
