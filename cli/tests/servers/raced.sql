-- No order can pause inside a function, so the workers are also raced.
CREATE TABLE job (id int PRIMARY KEY, taken int);
INSERT INTO job VALUES (1, 0), (2, 0);
CREATE TABLE sent (job int);
CREATE FUNCTION next() RETURNS SETOF int LANGUAGE sql AS 'SELECT id FROM job WHERE taken = 0 ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED';
-- no lock
-- worker A, B
BEGIN; SELECT id FROM next() id; DELETE FROM job WHERE id = :id; COMMIT;
-- never
SELECT job FROM sent GROUP BY job HAVING count(*) > 1;
