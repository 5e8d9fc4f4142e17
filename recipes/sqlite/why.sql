-- Says why a write made 0 changes. Run it right after the write, in the same transaction.
-- "duplicate" means that the row has this token already. Your write was done only if this is a retry of
-- the very write that stored it, and tokens never repeat. A raise or another write gives the same answer.
SELECT coalesce((
  SELECT CASE
    WHEN :token IS NULL THEN 'missing'
    WHEN fence IS NULL THEN 'null'
    WHEN fence > :token THEN 'stale'
    WHEN fence = :token THEN 'duplicate'
    ELSE 'accepted'
  END
  FROM account WHERE id = :id
), 'no-row') AS why;
