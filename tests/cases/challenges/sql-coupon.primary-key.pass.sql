ALTER TABLE coupon ADD CONSTRAINT once PRIMARY KEY (customer);
SELECT count(*) AS n FROM coupon WHERE customer = :customer HAVING count(*) = 0;
INSERT INTO coupon VALUES (:customer);
