CREATE TABLE seat (id int PRIMARY KEY, buyer varchar(8));
CREATE TABLE ticket (buyer varchar(8), seat int NOT NULL);
INSERT INTO seat VALUES (7, NULL);

-- no lock
-- worker A: me = 'Ann'
-- worker B: me = 'Bob'
BEGIN;
UPDATE seat SET buyer = :me WHERE id = 7 AND buyer IS NULL;
INSERT INTO ticket VALUES (:me, 7);
COMMIT;

-- never
SELECT seat FROM ticket GROUP BY seat HAVING count(*) > 1;
