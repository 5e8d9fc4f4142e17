-- The tables that the levels' listings use.
CREATE TABLE billing (done int);
CREATE TABLE stats (syncs int);
CREATE TABLE wallet (balance int, fence bigint DEFAULT 0);
CREATE TABLE flight (seats int);
CREATE TABLE sale (tickets int);
CREATE TABLE issued (customer text);
CREATE TABLE product (price int, fence numeric DEFAULT 0);
CREATE TABLE account (credits int, fence bigint DEFAULT 0);
CREATE TABLE item (stock int, fence bigint DEFAULT 0);
CREATE TABLE shipped (customer text);
CREATE TABLE card (amount int, fence bigint DEFAULT 0);
CREATE TABLE runs (day text PRIMARY KEY);
-- A sequence ignores transactions, so it shows inserts that aren't committed yet.
CREATE TABLE coupon (customer text, id serial);
CREATE TABLE orders (paid int);
-- The payment provider's.
CREATE TABLE charges (key text PRIMARY KEY, amount int);
CREATE TABLE jobs (worker text);

-- What each store of the levels' programs is in these tables.
CREATE VIEW stores AS SELECT
    (SELECT done FROM billing),
    (SELECT syncs FROM stats),
    (SELECT balance FROM wallet),
    (SELECT seats FROM flight),
    (SELECT tickets FROM sale),
    (SELECT count(*) FROM issued) AS issued,
    (SELECT price FROM product),
    (SELECT credits FROM account),
    NULL::int AS fence,
    (SELECT stock FROM item),
    (SELECT count(*) FROM shipped) AS shipped,
    (SELECT amount FROM card),
    (SELECT nullif(count(*), 0) FROM runs) AS runs,
    (SELECT CASE WHEN is_called THEN last_value ELSE 0 END FROM coupon_id_seq) AS inserted_rows,
    (SELECT count(*) FROM coupon) AS committed_rows,
    (SELECT paid FROM orders),
    (SELECT coalesce(sum(amount), 0) FROM charges) AS charged,
    (SELECT count(*) FROM jobs) AS jobs;

CREATE PROCEDURE start_over() LANGUAGE sql AS $$
    DELETE FROM billing; INSERT INTO billing VALUES (0);
    DELETE FROM stats; INSERT INTO stats VALUES (0);
    DELETE FROM wallet; INSERT INTO wallet VALUES (100);
    DELETE FROM flight; INSERT INTO flight VALUES (1);
    DELETE FROM sale; INSERT INTO sale VALUES (1);
    DELETE FROM product; INSERT INTO product VALUES (100);
    DELETE FROM account; INSERT INTO account VALUES (1);
    DELETE FROM item; INSERT INTO item VALUES (1);
    DELETE FROM card; INSERT INTO card VALUES (50);
    DELETE FROM orders; INSERT INTO orders VALUES (0);
    DELETE FROM issued; DELETE FROM shipped; DELETE FROM runs;
    DELETE FROM coupon; DELETE FROM charges; DELETE FROM jobs;
    SELECT setval('coupon_id_seq', 1, false);
$$;
