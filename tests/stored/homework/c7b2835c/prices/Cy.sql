UPDATE product SET price = :price, fence = :token WHERE fence < :token;
