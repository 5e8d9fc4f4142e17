-- Takes the lock :name for :ms milliseconds, and returns the token of this grant. No row means that
-- somebody else holds it. psql -v name=report -v ms=10000 -f acquire.sql
-- Commit before you use the token: after a rollback, the next holder gets it again.
-- A new lock starts above the row '(restore)', if restore.sql has left one.
INSERT INTO lease (name, token, expires)
VALUES (:'name',
  1 + coalesce((SELECT token FROM lease WHERE name = '(restore)'), 0),
  clock_timestamp() + :ms * interval '1 ms')
ON CONFLICT (name) DO UPDATE
SET token = lease.token + 1,
  expires = clock_timestamp() + :ms * interval '1 ms'
WHERE lease.expires <= clock_timestamp()
RETURNING token;
