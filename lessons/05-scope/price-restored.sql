CREATE TABLE product (id int PRIMARY KEY, price int, fence bigint NOT NULL);
CREATE TABLE backup (id int PRIMARY KEY, price int, fence bigint NOT NULL);
INSERT INTO product VALUES (7, 95, 42);
INSERT INTO backup VALUES (7, 100, 40);

-- no lock
-- worker operator
SELECT price FROM backup WHERE id = 7;
UPDATE product SET price = :price WHERE id = 7;

-- worker A
UPDATE product SET price = 90, fence = 41 WHERE id = 7 AND fence < 41;

-- never
SELECT id, price FROM product WHERE price = 90;
