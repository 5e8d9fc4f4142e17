CREATE TABLE shipping (id int PRIMARY KEY, fee int, fence bigint NOT NULL DEFAULT 0, op bigint NOT NULL DEFAULT 0);
INSERT INTO shipping VALUES (7, 10, 0, 0);

-- A leader writes more than once.
-- worker A: early = 8, late = 9, one = 1, two = 2
-- worker B: early = 6, late = 5, one = 1, two = 2
UPDATE shipping SET fee = :early WHERE id = 7;
UPDATE shipping SET fee = :late WHERE id = 7;

-- result
SELECT id, fee FROM shipping;
