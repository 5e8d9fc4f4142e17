UPDATE product SET price = price + 1 WHERE id = 8; -- 0 rows is fine
UPDATE product SET price = :price, fence = :token WHERE id = :id AND fence < :token; -- 0 rows is fine
UPDATE product SET price = price - 1 WHERE id = 8; -- 0 rows is fine
