CREATE TABLE live (id int PRIMARY KEY, name varchar(8) NOT NULL, version int NOT NULL);
INSERT INTO live VALUES (1, 'old', 0);

-- no lock
-- worker A: name = 'a'
-- worker B: name = 'b'
SELECT version FROM live WHERE id = 1;
-- The rebuild runs here.
UPDATE live SET name = :name, version = :version + 1 WHERE id = 1 AND version = :version;
