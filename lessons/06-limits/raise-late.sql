CREATE TABLE product (id int PRIMARY KEY, stock int NOT NULL, fence bigint NOT NULL);
INSERT INTO product VALUES (7, 5, 40);

-- worker A: n = 4
-- worker B: n = -1
SELECT stock FROM product WHERE id = 7;
UPDATE product SET fence = :token WHERE id = 7 AND fence < :token;
UPDATE product SET stock = :stock + :n WHERE id = 7 AND fence = :token;

-- result
SELECT id, stock FROM product;
