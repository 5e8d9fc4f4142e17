UPDATE product SET price = :price, fence = :token WHERE id = :id AND (fence IS NULL OR fence BETWEEN 41 AND :token);
