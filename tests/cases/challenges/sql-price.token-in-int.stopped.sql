ALTER TABLE product ADD seen int NOT NULL DEFAULT 0;
UPDATE product SET price = :price, seen = :token WHERE id = :id AND seen < :token;
