CREATE TABLE job (id int PRIMARY KEY, owner int);
INSERT INTO job VALUES (7, 0);

-- worker A, B: me = 1
SELECT id FROM job WHERE owner = 0 FOR UPDATE SKIP LOCKED;
