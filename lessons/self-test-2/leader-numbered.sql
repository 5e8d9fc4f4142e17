CREATE TABLE shipping (id int PRIMARY KEY, fee int, fence bigint NOT NULL DEFAULT 0, op bigint NOT NULL DEFAULT 0);
INSERT INTO shipping VALUES (7, 10, 0, 0);

-- A leader writes more than once.
-- worker A: early = 8, late = 9, one = 1, two = 2
-- worker B: early = 6, late = 5, one = 1, two = 2
UPDATE shipping SET fee = :early, fence = :token, op = :one WHERE id = 7 AND (fence, op) < (:token, :one);
UPDATE shipping SET fee = :late, fence = :token, op = :two WHERE id = 7 AND (fence, op) < (:token, :two);

-- result
SELECT id, fee FROM shipping;
