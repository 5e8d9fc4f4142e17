ALTER TABLE product ADD newest int;
UPDATE product SET newest = :price, fence = :token WHERE id = :id AND fence < :token; -- 0 rows is fine
UPDATE product SET price = :price WHERE id = :id;
UPDATE product SET price = newest WHERE id = :id;
