CREATE TABLE product (id int PRIMARY KEY, stock int NOT NULL, fence bigint NOT NULL);
INSERT INTO product VALUES (7, 5, 40);

-- worker A: n = 4
-- worker B: n = -1
UPDATE product SET fence = :token WHERE id = 7 AND fence < :token RETURNING stock;
UPDATE product SET fence = :token, stock = :stock + :n WHERE id = 7 AND fence <= :token;

-- result
SELECT id, stock FROM product;
