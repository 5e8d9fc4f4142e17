CREATE TABLE product (id int PRIMARY KEY, price int, holder varchar(36));
INSERT INTO product VALUES (7, 100, '1a05');

-- worker A: uuid = '9f2c', price = 90
-- worker B: uuid = '3b7e', price = 95
UPDATE product SET price = :price, holder = :uuid WHERE id = 7;

-- result
SELECT id, price FROM product;
