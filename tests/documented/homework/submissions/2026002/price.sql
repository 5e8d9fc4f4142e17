UPDATE product SET price = :price WHERE id = :id;
