CREATE TABLE mail (id bigserial PRIMARY KEY, sends int NOT NULL DEFAULT 0, taken_at timestamptz);
INSERT INTO mail (sends) VALUES (0), (0);

-- no lock
-- worker A, B
BEGIN;
SELECT id FROM mail WHERE taken_at IS NULL ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED;
UPDATE mail SET taken_at = now(), sends = sends + 1 WHERE id = :id;
COMMIT;

-- never
SELECT id, sends FROM mail WHERE sends > 1;
