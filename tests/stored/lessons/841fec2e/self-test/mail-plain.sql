CREATE TABLE sent (day int PRIMARY KEY);
CREATE TABLE inbox (day int NOT NULL);

-- no lock
-- worker A, B: day = 20270131
-- Sending the mail, which no rollback undoes.
INSERT INTO inbox VALUES (:day);

-- A crash may lose the mail, so only a second one counts as harm.
-- result
SELECT day FROM sent;
-- never
SELECT day FROM inbox GROUP BY day HAVING count(*) > 1;
