CREATE TABLE product (id int PRIMARY KEY, stock int NOT NULL, version bigint NOT NULL);
INSERT INTO product VALUES (7, 10, 5);

-- no lock
-- worker A, B
SELECT stock, version FROM product WHERE id = 7;
UPDATE product SET stock = :stock + 4, version = version + 1 WHERE id = 7 AND version = :version;
