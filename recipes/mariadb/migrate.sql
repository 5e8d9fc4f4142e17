-- Adds a fence to a table that's in use. Programs that send no token still write as before;
-- once none of them is left, run enforce.sql.
-- It fails rather than rebuild the table, which some tables need, such as those with a FULLTEXT index.
-- For those, leave out ALGORITHM, at a time when writes can wait.
-- Waiting for more than 2 seconds would block everybody else; try again instead.
SET lock_wait_timeout = 2;
ALTER TABLE account
  ADD COLUMN fence     BIGINT NOT NULL DEFAULT 0,
  ADD COLUMN operation BIGINT NOT NULL DEFAULT 0,
  ALGORITHM = INSTANT;
SET lock_wait_timeout = DEFAULT;
