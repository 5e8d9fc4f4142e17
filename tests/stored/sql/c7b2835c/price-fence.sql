CREATE TABLE product (id int PRIMARY KEY, price int);
INSERT INTO product VALUES (7, 100), (8, 500);

-- worker A: id = 7, price = 90
-- worker B: id = 7, price = 95
ALTER TABLE product ADD fence bigint NOT NULL DEFAULT 0;
UPDATE product SET price = :price, fence = :token WHERE id = :id AND fence < :token;

-- result
SELECT id, price FROM product;
