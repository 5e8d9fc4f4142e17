UPDATE product SET price = :price, fence = :token
WHERE (id = :id AND fence IS NULL) OR (id IN (:id) AND fence NOT BETWEEN :token AND 9000000000);
