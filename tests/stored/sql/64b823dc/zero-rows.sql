CREATE TABLE item (id int PRIMARY KEY, stock int);
INSERT INTO item VALUES (7, 1), (8, 5);

-- worker A, B: id = 7
UPDATE item SET stock = stock - 1 WHERE id = :id AND stock > 0; -- 0 rows is fine

-- result
SELECT id, stock FROM item;
