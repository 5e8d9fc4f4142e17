-- The second transaction locks in a good order, and deadlocks with the first all the same. The retry repeats the first.
-- no lock
CREATE TABLE account (id int PRIMARY KEY, points int NOT NULL);
CREATE TABLE total (id int PRIMARY KEY, points int NOT NULL);
INSERT INTO account VALUES (1, 0), (2, 0);
INSERT INTO total VALUES (1, 0);
-- worker A: id = 1, other = 2
-- worker B: id = 2, other = 1
BEGIN;
UPDATE account SET points = points + 1 WHERE id = :id;
UPDATE total SET points = points + 2 WHERE id = 1;
UPDATE account SET points = points + 1 WHERE id = :other;
COMMIT;
BEGIN;
UPDATE account SET points = points + 1 WHERE id = :id;
UPDATE total SET points = points + 1 WHERE id = 1;
COMMIT;
