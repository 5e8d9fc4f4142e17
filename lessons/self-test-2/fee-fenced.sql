CREATE TABLE shipping (id int PRIMARY KEY, fee int, fence bigint NOT NULL DEFAULT 0);
INSERT INTO shipping VALUES (7, 10, 0);

-- worker A: fee = 8
-- worker B: fee = 6
UPDATE shipping SET fee = :fee, fence = :token WHERE id = 7 AND fence < :token;

-- result
SELECT id, fee FROM shipping;
