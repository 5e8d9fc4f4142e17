-- The tables that the levels' listings use. The workers are asked about row 7. Row 1 is somebody else's.
CREATE TABLE billing (id int, done int);
CREATE TABLE shop (id int, syncs int);
CREATE TABLE wallet (id int, balance int, fence bigint NOT NULL DEFAULT 0);
CREATE TABLE flight (id int, seats int);
CREATE TABLE sale (id int, tickets int);
CREATE TABLE product (id int, price int, fence bigint NOT NULL DEFAULT 0);
CREATE TABLE account (id int, credits int, fence bigint NOT NULL DEFAULT 0);
CREATE TABLE item (id int, stock int, fence bigint NOT NULL DEFAULT 0);
CREATE TABLE card (id int, amount int, fence bigint NOT NULL DEFAULT 0);
CREATE TABLE runs (day int PRIMARY KEY);
-- A sequence ignores transactions, so it shows inserts that aren't committed yet.
CREATE TABLE coupon (user_id int, id serial);
CREATE TABLE orders (id int, paid int);
-- What the mailer, the warehouse and the payment provider have done.
CREATE TABLE issued (sale_id int, user_id int);
CREATE TABLE shipped (item_id int, order_id int);
CREATE TABLE charges (key text PRIMARY KEY, order_id int, amount int);
CREATE TABLE jobs (worker text);

-- What each store of the levels' programs is in these tables.
CREATE VIEW stores AS SELECT
    (SELECT done FROM billing WHERE id = 7),
    (SELECT syncs FROM shop WHERE id = 7),
    (SELECT balance FROM wallet WHERE id = 7),
    (SELECT seats FROM flight WHERE id = 7),
    (SELECT tickets FROM sale WHERE id = 7),
    (SELECT count(*) FROM issued WHERE sale_id = 7) AS issued,
    (SELECT price FROM product WHERE id = 7),
    (SELECT credits FROM account WHERE id = 7),
    NULL::int AS fence,
    (SELECT stock FROM item WHERE id = 7),
    (SELECT count(*) FROM shipped WHERE item_id = 7) AS shipped,
    (SELECT amount FROM card WHERE id = 7),
    (SELECT nullif(count(*), 0) FROM runs WHERE day = 7) AS runs,
    (SELECT CASE WHEN is_called THEN last_value ELSE 0 END FROM coupon_id_seq) AS inserted_rows,
    (SELECT count(*) FROM coupon WHERE user_id = 7) AS committed_rows,
    (SELECT paid FROM orders WHERE id = 7),
    (SELECT coalesce(sum(amount), 0) FROM charges WHERE order_id = 7) AS charged,
    (SELECT count(*) FROM jobs) AS jobs;

CREATE VIEW other_rows AS
    SELECT billing::text FROM billing WHERE id <> 7
    UNION ALL SELECT shop::text FROM shop WHERE id <> 7
    UNION ALL SELECT wallet::text FROM wallet WHERE id <> 7
    UNION ALL SELECT flight::text FROM flight WHERE id <> 7
    UNION ALL SELECT sale::text FROM sale WHERE id <> 7
    UNION ALL SELECT issued::text FROM issued WHERE sale_id <> 7
    UNION ALL SELECT product::text FROM product WHERE id <> 7
    UNION ALL SELECT account::text FROM account WHERE id <> 7
    UNION ALL SELECT item::text FROM item WHERE id <> 7
    UNION ALL SELECT shipped::text FROM shipped WHERE item_id <> 7
    UNION ALL SELECT card::text FROM card WHERE id <> 7
    UNION ALL SELECT runs::text FROM runs WHERE day <> 7
    UNION ALL SELECT coupon::text FROM coupon WHERE user_id <> 7
    UNION ALL SELECT orders::text FROM orders WHERE id <> 7
    UNION ALL SELECT charges::text FROM charges WHERE order_id <> 7;

-- Row 1 comes first and has another value, so a SELECT that doesn't name its row gets a wrong answer. Its fence is the
-- first token, so such an UPDATE changes it.
CREATE PROCEDURE start_over(own_fence int) LANGUAGE plpgsql AS $$ BEGIN
    DELETE FROM billing; INSERT INTO billing VALUES (1, 5), (7, 0);
    DELETE FROM shop; INSERT INTO shop VALUES (1, 5), (7, 0);
    DELETE FROM wallet; INSERT INTO wallet VALUES (1, 500, 1), (7, 100, own_fence);
    DELETE FROM flight; INSERT INTO flight VALUES (1, 5), (7, 1);
    DELETE FROM sale; INSERT INTO sale VALUES (1, 5), (7, 1);
    DELETE FROM issued; INSERT INTO issued VALUES (1, 1);
    DELETE FROM product; INSERT INTO product VALUES (1, 500, 1), (7, 100, own_fence);
    DELETE FROM account; INSERT INTO account VALUES (1, 5, 1), (7, 1, own_fence);
    DELETE FROM item; INSERT INTO item VALUES (1, 5, 1), (7, 1, own_fence);
    DELETE FROM shipped; INSERT INTO shipped VALUES (1, 1);
    DELETE FROM card; INSERT INTO card VALUES (1, 500, 1), (7, 50, own_fence);
    DELETE FROM runs; INSERT INTO runs VALUES (1);
    DELETE FROM coupon; INSERT INTO coupon VALUES (1, 0);
    DELETE FROM orders; INSERT INTO orders VALUES (1, 5), (7, 0);
    DELETE FROM charges; INSERT INTO charges VALUES ('order-1', 1, 100);
    DELETE FROM jobs;
    PERFORM setval('coupon_id_seq', 1, false);
END $$;
