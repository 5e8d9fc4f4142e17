CREATE TABLE coupon (code varchar(20) NOT NULL, customer int NOT NULL);

-- worker A, B: code = 'x1', customer = 7
ALTER TABLE coupon ADD UNIQUE (code, customer);
INSERT INTO coupon VALUES (:code, :customer);

-- result
SELECT code, customer FROM coupon;
