CREATE TABLE video (id int PRIMARY KEY, status varchar(8) NOT NULL, attempt int NOT NULL, file varchar(8));
INSERT INTO video VALUES (7, 'ready', 0, NULL);

-- no lock
-- worker A: mine = 1, file = 'a.mp4'
-- worker B: mine = 2, file = 'b.mp4'
-- B's claim may come at any time, since A's may time out.
UPDATE video SET status = 'running', attempt = :mine WHERE id = 7 AND status <> 'done' AND attempt < :mine;
UPDATE video SET status = 'done', file = :file WHERE id = 7 AND status = 'running' AND attempt = :mine;

-- never
SELECT id FROM video WHERE attempt = 2 AND file = 'a.mp4';
