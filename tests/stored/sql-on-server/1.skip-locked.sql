CREATE TABLE job (id int PRIMARY KEY);
CREATE TABLE sent (job int);
INSERT INTO job VALUES (1);
-- no lock
-- worker A, B
BEGIN;
SELECT id FROM job WHERE NOT EXISTS (SELECT 1 FROM sent WHERE sent.job = job.id) ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED;
INSERT INTO sent VALUES (:id);
COMMIT;
-- never
SELECT job FROM sent GROUP BY job HAVING count(*) > 1;
