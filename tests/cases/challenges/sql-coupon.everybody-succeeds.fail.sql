CREATE UNIQUE INDEX once ON coupon (customer);
INSERT INTO coupon VALUES (:customer) ON CONFLICT DO NOTHING; -- 0 rows is fine
