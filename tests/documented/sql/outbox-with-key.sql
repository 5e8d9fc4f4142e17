CREATE TABLE mail (id int PRIMARY KEY, locked_until timestamptz, done boolean NOT NULL DEFAULT false);
CREATE TABLE sent (mail int PRIMARY KEY);
INSERT INTO mail (id) VALUES (1);

-- no lock
-- worker A, B
UPDATE mail SET locked_until = now() + interval '30 seconds'
WHERE NOT done AND (locked_until IS NULL OR locked_until < now()) RETURNING id;
INSERT INTO sent VALUES (:id) ON CONFLICT DO NOTHING; -- 0 rows is fine
UPDATE mail SET done = true WHERE id = :id;

-- result
SELECT mail FROM sent;
