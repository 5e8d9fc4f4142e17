CREATE TABLE bill (customer int NOT NULL, period int NOT NULL, total int);

-- no lock
-- worker A, B: customer = 7, period = 202701, total = 30
INSERT INTO bill VALUES (:customer, :period, :total);

-- never
SELECT customer FROM bill GROUP BY customer, period HAVING count(*) > 1;
