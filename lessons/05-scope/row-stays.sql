CREATE TABLE locks (id int PRIMARY KEY, held int NOT NULL, token bigint NOT NULL);
CREATE TABLE issued (token bigint NOT NULL);
INSERT INTO locks VALUES (7, 0, 40);

-- no lock
-- worker A, B
UPDATE locks SET held = 1, token = token + 1 WHERE id = 7 AND held = 0;
SELECT token FROM locks WHERE id = 7;
INSERT INTO issued VALUES (:token);
UPDATE locks SET held = 0 WHERE id = 7 AND token = :token;

-- never
SELECT token FROM issued GROUP BY token HAVING count(*) > 1;
