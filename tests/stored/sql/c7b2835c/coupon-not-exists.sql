CREATE TABLE coupon (customer int);
INSERT INTO coupon VALUES (8);

-- worker A: customer = 7
-- worker B: customer = 7
INSERT INTO coupon SELECT :customer WHERE NOT EXISTS (SELECT 1 FROM coupon WHERE customer = :customer);

-- result
SELECT customer FROM coupon;
