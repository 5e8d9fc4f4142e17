-- The replica has lost the IDs 41 and 42. `max(id) + 1` stands for its AUTO_INCREMENT.
CREATE TABLE token_ids (id bigint PRIMARY KEY);
CREATE TABLE product (id int PRIMARY KEY, price int, fence bigint NOT NULL, has_c_written int NOT NULL);
INSERT INTO token_ids VALUES (40);
INSERT INTO product VALUES (7, 100, 0, 0);

-- no lock
-- worker B
UPDATE product SET price = 95, fence = 42 WHERE id = 7 AND fence < 42;

-- worker C
SELECT max(id) + 1 AS n FROM token_ids;
INSERT INTO token_ids (id) VALUES (:n + 1000);
SELECT max(id) + 1 AS mine FROM token_ids;
UPDATE product SET price = 99, fence = :mine, has_c_written = 1 WHERE id = 7 AND fence < :mine;

-- never
SELECT id FROM product WHERE has_c_written = 1 AND price = 95;
