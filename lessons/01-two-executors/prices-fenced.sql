CREATE TABLE product (id int PRIMARY KEY, price int, fence bigint NOT NULL DEFAULT 0);
INSERT INTO product VALUES (7, 100, 0);

-- worker A: id = 7, price = 90
-- worker B: id = 7, price = 95
UPDATE product SET price = :price, fence = :token WHERE id = :id AND fence < :token;

-- result
SELECT id, price FROM product;
