CREATE TABLE coupon (customer int NOT NULL);
-- no lock
-- worker A, B
SELECT count(*) AS n FROM coupon WHERE customer = 7;
INSERT INTO coupon VALUES (7);
