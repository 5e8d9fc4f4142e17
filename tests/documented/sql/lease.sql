CREATE TABLE lease (name text PRIMARY KEY, token bigint NOT NULL, expires_at timestamptz NOT NULL);
CREATE TABLE product (id int PRIMARY KEY, price int, fence bigint NOT NULL);
INSERT INTO lease VALUES ('prices', 0, '2000-01-01');
INSERT INTO product VALUES (7, 100, 0);

-- worker A: price = 90
-- worker B: price = 95
UPDATE lease SET token = token + 1, expires_at = now() + interval '30 seconds'
  WHERE name = 'prices' AND expires_at < now() RETURNING token; -- takes the lock
UPDATE product SET price = :price WHERE id = 7;
UPDATE lease SET expires_at = '2000-01-01' WHERE name = 'prices' AND token = :token; -- 0 rows is fine

-- result
SELECT id, price FROM product;
