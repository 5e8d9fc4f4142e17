UPDATE product SET price = :price, fence = :token WHERE id = :id AND (COALESCE(fence, 0) < :token OR price = 100);
