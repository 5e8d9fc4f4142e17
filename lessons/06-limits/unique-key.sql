CREATE TABLE coupon (customer int PRIMARY KEY);

-- worker A, B
INSERT INTO coupon VALUES (7);

-- never
SELECT customer FROM coupon GROUP BY customer HAVING count(*) > 1;
