CREATE TABLE product (id int PRIMARY KEY, price int, fence bigint NOT NULL DEFAULT 0);
INSERT INTO product VALUES (7, 100, 0);

-- worker A: price = 90
-- worker B: price = 95
UPDATE product SET price = :price WHERE id = 7;

-- result
SELECT id, price FROM product;
