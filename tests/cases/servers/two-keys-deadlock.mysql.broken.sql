-- MySQL locks the entry in `code` before the row, so the last statement can be a deadlock's victim. The retry adds 2 again.
-- no lock
CREATE TABLE account (id int PRIMARY KEY, code int NOT NULL UNIQUE, points int NOT NULL);
INSERT INTO account VALUES (1, 1, 0), (2, 2, 0);
-- worker A, B: id = 1, code = 1
BEGIN;
UPDATE account SET points = points + 1 WHERE id = :id;
UPDATE account SET points = points + 1 WHERE code = :code;
COMMIT;
UPDATE account SET points = points + 1 WHERE code = :code;
