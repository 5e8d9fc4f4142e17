-- Run this after you restore a backup, before any client can connect: paused clients still have tokens
-- that the backup has never seen. It skips @skip numbers, frees every lock, and raises every fence.
-- @skip has to exceed all grants since the backup, plus what other restores have skipped since then.
-- Repeat the last UPDATE for each table with a fence. If you create a lost row again, insert your token
-- as its fence. The row '(restore)' is for acquire.sql: locks that the backup lacks count on from there.
-- Only for tokens from acquire.sql. If your locks are elsewhere, take each one and run raise.sql on its rows.
-- An unset @skip is NULL, which would wipe the counters, so it has a default.
-- Call: mysql --init-command='SET @skip = 1000000000' bank < restore.sql
START TRANSACTION;
INSERT IGNORE INTO lease (name, token, expires)
VALUES ('(restore)', 0, '1970-01-01');
SELECT MAX(token) + COALESCE(@skip, 1000000000) INTO @restored
FROM lease;
UPDATE lease SET token = @restored, expires = '1970-01-01';
UPDATE account SET fence = @restored WHERE fence < @restored;
COMMIT;
