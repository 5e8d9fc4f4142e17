CREATE TABLE product (id int PRIMARY KEY, price int, fence bigint NOT NULL DEFAULT 0);
INSERT INTO product VALUES (7, 100, 40);

-- worker A: id = 7, price = 90
-- worker B: id = 7, price = 95
SELECT fence FROM product WHERE id = :id;
SELECT 1 WHERE :fence < :token;
UPDATE product SET price = :price, fence = :token WHERE id = :id AND fence < :token;
