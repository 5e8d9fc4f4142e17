CREATE TABLE redis (name varchar(20) PRIMARY KEY, n bigint NOT NULL, expires int NOT NULL);
CREATE TABLE product (id int PRIMARY KEY, fence bigint NOT NULL);
INSERT INTO redis VALUES ('counter', 40, 0), ('session', 1, 1);
INSERT INTO product VALUES (7, 40);

-- no lock
-- worker A
UPDATE redis SET n = n + 1 WHERE name = 'counter';
SELECT n FROM redis WHERE name = 'counter';
UPDATE product SET fence = :n WHERE id = 7 AND fence < :n;

-- worker Expiry
UPDATE redis SET n = 0 WHERE name = 'session' AND expires = 1; -- 0 rows is fine
UPDATE redis SET n = 0 WHERE name = 'counter' AND expires = 1; -- 0 rows is fine

-- result
SELECT id, fence FROM product;

-- never
SELECT n FROM redis, product WHERE name = 'counter' AND n < fence;
