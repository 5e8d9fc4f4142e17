CREATE TABLE product (id int PRIMARY KEY, price int, fence bigint NOT NULL DEFAULT 0, op bigint NOT NULL DEFAULT 0);
INSERT INTO product VALUES (7, 100, 0, 0);

-- A leader writes more than once.
-- worker A: early = 90, late = 85, one = 1, two = 2
-- worker B: early = 95, late = 99, one = 1, two = 2
UPDATE product SET price = :early WHERE id = 7;
UPDATE product SET price = :late WHERE id = 7;

-- result
SELECT id, price FROM product;
