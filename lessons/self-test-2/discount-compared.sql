CREATE TABLE promo (id int PRIMARY KEY, discount int, turn bigint NOT NULL);
INSERT INTO promo VALUES (7, 0, 40);

-- worker A: discount = 30
-- worker B: discount = 10
BEGIN;
SELECT turn FROM promo WHERE id = 7;
SELECT 1 WHERE :turn < :token;
UPDATE promo SET discount = :discount, turn = :token WHERE id = 7 AND turn < :token;
COMMIT;
