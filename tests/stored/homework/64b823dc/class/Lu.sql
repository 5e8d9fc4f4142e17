UPDATE product SET price = :price, fence = :tokn WHERE id = :id;
