-- Takes the lock :name for :ms milliseconds, and returns the token of this grant. No row means that
-- somebody else holds it.
-- Commit before you use the token: after a rollback, the next holder gets it again.
-- A new lock starts above the row '(restore)', if restore.sql has left one.
INSERT INTO lease (name, token, expires)
VALUES (:name,
  1 + coalesce((SELECT token FROM lease WHERE name = '(restore)'), 0),
  julianday('now') + :ms / 86400000.0)
ON CONFLICT (name) DO UPDATE
SET token = token + 1, expires = excluded.expires
WHERE expires <= julianday('now')
RETURNING token;
