BEGIN;
INSERT INTO payment VALUES (CONCAT(:id, '-', :request));
UPDATE account SET balance = balance + -1 * ABS(:amount) WHERE id = :id;
COMMIT;
