CREATE TABLE product (id int PRIMARY KEY, price int, fence bigint NOT NULL);
INSERT INTO product VALUES (7, 100, 40);

-- worker A: price = 90
-- worker B: price = 95
UPDATE product SET price = :price, fence = :token WHERE id = 7 AND fence < :token;
