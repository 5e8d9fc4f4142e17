UPDATE page SET title = :title, body = :body, fence = :token WHERE id = :id AND (fence < :token OR title = 'old');
