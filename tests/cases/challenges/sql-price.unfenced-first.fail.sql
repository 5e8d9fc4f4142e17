UPDATE product SET price = :price WHERE id = :id;
UPDATE product SET price = :price, fence = :token WHERE id = :id AND fence < :token;
