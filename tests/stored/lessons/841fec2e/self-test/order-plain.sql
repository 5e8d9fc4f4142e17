CREATE TABLE orders (id int NOT NULL, total int);

-- no lock
-- worker A, B: id = 7, total = 30
INSERT INTO orders VALUES (:id, :total);

-- never
SELECT id FROM orders GROUP BY id HAVING count(*) > 1;
