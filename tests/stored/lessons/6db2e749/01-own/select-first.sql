CREATE TABLE product (id int PRIMARY KEY, price int, fence bigint NOT NULL);
INSERT INTO product VALUES (7, 100, 40);

-- worker A: price = 90
-- worker B: price = 95
SELECT fence FROM product WHERE id = 7;
SELECT 1 WHERE :fence < :token;
UPDATE product SET price = :price, fence = :token WHERE id = 7;
