CREATE TABLE product (id int PRIMARY KEY, price int, fence bigint NOT NULL DEFAULT 0);
INSERT INTO product VALUES (7, 100, 0);

-- worker A: cut = 10
-- worker B: cut = 5
SELECT price FROM product WHERE id = 7;
SELECT :price - :cut AS wanted;
UPDATE product SET price = :wanted, fence = :token WHERE id = 7 AND fence < :token;

-- result
SELECT id, price FROM product;
