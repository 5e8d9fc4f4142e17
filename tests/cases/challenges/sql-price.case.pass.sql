UPDATE product
SET price = CASE WHEN :token - fence > 0 THEN :price ELSE price END, fence = GREATEST(fence, :token)
WHERE id = :id;
