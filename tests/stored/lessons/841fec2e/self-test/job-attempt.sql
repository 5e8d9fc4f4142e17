CREATE TABLE job (id int PRIMARY KEY, status varchar(8) NOT NULL, attempt int NOT NULL, file varchar(8));
INSERT INTO job VALUES (7, 'ready', 0, NULL);

-- no lock
-- worker A: mine = 1, file = 'a.csv'
-- worker B: mine = 2, file = 'b.csv'
-- B's claim may come at any time, since A's may time out.
UPDATE job SET status = 'running', attempt = :mine WHERE id = 7 AND status <> 'done' AND attempt < :mine;
UPDATE job SET status = 'done', file = :file WHERE id = 7 AND status = 'running' AND attempt = :mine;

-- never
SELECT id FROM job WHERE attempt = 2 AND file = 'a.csv';
