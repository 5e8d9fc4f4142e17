UPDATE product SET price = :price WHERE id = :id AND fence < :token;
