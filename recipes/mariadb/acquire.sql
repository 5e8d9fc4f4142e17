-- Takes the lock @name for @ms milliseconds, and returns the token of this grant. No row means that
-- somebody else holds it.
-- Commit before you use the token: after a rollback, the next holder gets it again.
-- A new lock starts above the row '(restore)', if restore.sql has left one.
-- INSERT IGNORE would share the row's lock: two could deadlock.
INSERT INTO lease (name, token, expires) VALUES (@name, 0, '1970-01-01')
ON DUPLICATE KEY UPDATE token = token;
SELECT COALESCE(MAX(token), 0) INTO @restored
FROM lease WHERE name = '(restore)';
-- This decides, and LAST_INSERT_ID(…) keeps the number for this connection.
UPDATE lease
SET token = LAST_INSERT_ID(GREATEST(token, @restored) + 1),
  expires = UTC_TIMESTAMP(6) + INTERVAL @ms * 1000 MICROSECOND
WHERE name = @name AND expires <= UTC_TIMESTAMP(6);
SELECT LAST_INSERT_ID() AS token FROM dual WHERE ROW_COUNT() = 1;
