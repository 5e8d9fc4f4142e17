-- Writes only with a token that's newer than all that this row has seen: one write per grant.
-- 0 changes mean a newer token, your own earlier write or retry, or no such row; why.sql says which.
UPDATE account
SET balance = :balance, fence = :token
WHERE id = :id AND fence < :token;
