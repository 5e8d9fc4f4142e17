CREATE TABLE job (id int PRIMARY KEY, state text NOT NULL, attempt int NOT NULL, started_at timestamptz);
CREATE TABLE invoice (job int NOT NULL);
INSERT INTO job VALUES (1, 'ready', 0, NULL);

-- no lock
-- worker A, B
UPDATE job SET state = 'running', attempt = attempt + 1, started_at = now()
  WHERE id = 1 AND state = 'ready' RETURNING attempt;
BEGIN;
UPDATE job SET state = 'done' WHERE id = 1;
INSERT INTO invoice VALUES (1);
COMMIT;

-- worker Reaper
UPDATE job SET state = 'ready'
  WHERE state = 'running' AND started_at < now() - interval '5 minutes'; -- 0 rows is fine

-- result
SELECT job FROM invoice;
