CREATE TABLE job (id int PRIMARY KEY, owner int);
INSERT INTO job VALUES (7, 0), (8, 0);

-- no lock
-- worker A: id = 7, me = 1
-- worker B: id = 7, me = 2
UPDATE job SET owner = :me WHERE id = :id AND owner = 0;

-- result
SELECT id, owner FROM job;
