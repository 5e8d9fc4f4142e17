CREATE TABLE lease (id int PRIMARY KEY, epoch bigint NOT NULL, expires_at bigint NOT NULL);
CREATE TABLE product (id int PRIMARY KEY, price int, fence bigint NOT NULL);
INSERT INTO lease VALUES (1, 0, -1);
INSERT INTO product VALUES (7, 100, 0), (8, 500, 0);

-- worker A: price = 90
-- worker B: price = 95
UPDATE lease SET epoch = epoch + 1, expires_at = :now + 30 WHERE id = 1 AND expires_at < :now RETURNING epoch; -- takes the lock
UPDATE product SET price = :price, fence = :epoch WHERE id = 7 AND fence < :epoch;

-- result
SELECT id, price FROM product;
