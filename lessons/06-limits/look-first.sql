CREATE TABLE coupon (customer int NOT NULL);

-- worker A, B
SELECT count(*) AS found FROM coupon WHERE customer = 7;
SELECT 1 WHERE :found = 0;
INSERT INTO coupon VALUES (7);

-- never
SELECT customer FROM coupon GROUP BY customer HAVING count(*) > 1;
