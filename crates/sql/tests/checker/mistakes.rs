//! What can't be checked gets its line, its cause and a way out.

use crate::{PRICE, checked};
use fencelab::wording::Lang;
use fencelab_sql::{Mistake, Settings};

#[track_caller]
fn assert_tells(mistake: &Mistake, line: u32, cause: &str, way_out: &str) {
    let (message, help) = (mistake.message(Lang::En), mistake.help(Lang::En));
    assert!(
        mistake.line == line && message.contains(cause) && help.contains(way_out),
        "{}: {message}; {help}",
        mistake.line
    );
    for chinese in [mistake.message(Lang::Zh), mistake.help(Lang::Zh)] {
        assert!(chinese.chars().any(|letter| ('一'..='龥').contains(&letter)), "{chinese}");
    }
}

#[test]
fn in_an_answer() {
    for (second_line, cause, way_out) in [
        ("price = ?", "`?`", "price = :price"),
        ("price = $1", "`$1`", "price = :price"),
        ("price = %s", "`%s`", "price = :price"),
        ("price = ${price}", "`${price}`", "price = :price"),
        ("price = :prise", "`:prise`", ":id, :price, :token"),
        ("price = token", "column `token`", "write :token"),
        ("fence = :token", "column `fence`", "ALTER TABLE"),
        ("price = \"a\"", "no column", "single quotes"),
        ("price = NOW()", "`NOW()`", "`:now`"),
        ("price = CURRENT_TIMESTAMP", "`CURRENT_TIMESTAMP`", "`:now`"),
        ("price = random()", "`RANDOM()`", "repeatable"),
        ("price = nextval('s')", "`NEXTVAL()`", "give each worker a value"),
        ("price = :price::int", "`::`", "leave the cast out"),
        ("price = 1 WHER id = 1", "near `WHER`", "spelling"),
        ("price = 1 LIMIT 1", "near `LIMIT`", "select the id first"),
        ("product.price = 1", "near `.`", "UPDATE product SET price = 1;"),
        ("price = 1; INSERT INTO product VALUE (1, 1)", "near `VALUE`", "`VALUES`"),
        ("price = 1; ALTER TABLE product MODIFY price int unsigned", "`MODIFY`", "ADD CHECK"),
        ("price = 1; CREATE INDEX CONCURRENTLY i ON product (id)", "CONCURRENTLY", "leave out"),
        ("price = 'open", "never closed", "twice"),
        (
            "price = 1; INSERT INTO product VALUES (1, 1) ON DUPLICATE KEY UPDATE price = 1",
            "`ON DUPLICATE KEY UPDATE`",
            "ON CONFLICT",
        ),
        ("price = 1; UPDATE produkt SET price = 1", "table `produkt`", "spelling"),
        ("price = 1; BEGIN; SELECT 1", "never committed", "COMMIT"),
        ("price = 1; COMMIT", "no transaction", "BEGIN"),
        ("price = 1; ROLLBACK", "`ROLLBACK`", "WHERE"),
        ("price = 1; BEGIN ISOLATION LEVEL SERIALIZABLE", "ISOLATION", "default isolation"),
        ("price = 1; SELECT 1 FROM product FOR UPDATE SKIP LOCKED", "`SKIP LOCKED`", "plain"),
        ("price = 1; ALTER TABLE product ADD fence int NOT NULL", "NOT NULL", "DEFAULT 0"),
        (
            "price = 1; ALTER TABLE product ADD CONSTRAINT f FOREIGN KEY (id) REFERENCES product",
            "`ADD CONSTRAINT`",
            "into CREATE TABLE",
        ),
        ("price = 1; ALTER TABLE product ADD CHECK (price < 200)", "constraint", "each constraint"),
        ("price = 1; SELECT * FROM product; SELECT :price", "column `price`", "AS old_price"),
        (
            "price = 1; SELECT price FROM product WHERE price <> :price; SELECT :price",
            "column `price`",
            "AS old_price",
        ),
        ("price = 1; SELECT 5 AS token; SELECT :token", "lock's token", "another name"),
        (
            "price = 1; CREATE TRIGGER t AFTER UPDATE ON product BEGIN SELECT 1; END",
            "`CREATE TRIGGER`",
            "tables and indexes",
        ),
        ("price = 1; CREATE VIEW v AS SELECT 1", "`CREATE VIEW`", "tables and indexes"),
    ] {
        let answer = format!("UPDATE product SET\n{second_line}");
        let mistake = checked(PRICE, Some(&answer), Settings::default()).expect_err(&answer);
        assert_tells(&mistake, 2, cause, way_out);
        assert!(!mistake.is_in_exercise);
    }
}

#[test]
fn in_a_file() {
    for (old, new, line, cause, way_out) in [
        ("-- worker B: id = 7, price = 95", "", 4, "not 1", "-- worker A"),
        ("worker B", "worker A", 5, "twice", "rename"),
        ("price = 95", "price 95", 5, "can't be read", "for example"),
        ("price = 95", "token = 95", 5, "lock's token", "another name"),
        (", price = 95", "", 6, "`:price`", ":id, :token"),
        (
            "FROM product;",
            "FROM product;\n-- worker C",
            10,
            "after `-- result`",
            "above those queries",
        ),
        ("-- result", "-- worker C\n-- result", 8, "no statement", "list the workers first"),
        (
            "UPDATE product SET price = :price WHERE id = :id;",
            "",
            5,
            "no statement",
            "list the workers first",
        ),
        ("SELECT id, price", "DELETE", 9, "only queries", "above"),
        ("-- result\nSELECT id, price", "-- never\nDELETE", 9, "`-- never`", "above"),
        ("\n\n-- result", "\n-- 0 rows is fine\n-- result", 7, "which statement", "same line"),
        (":id;", ":token; -- no lock", 6, "no `:token`", "remove `-- no lock`"),
        ("(8, 500)", "(7, 500)", 2, "UNIQUE", "compare"),
        ("(8, 500)", "(:id, 500)", 2, "`:id`", "write it out"),
        ("price int)", "price int AUTO_INCREMENT)", 1, "`AUTO_INCREMENT`", "INTEGER PRIMARY KEY"),
        ("price int);", "price int) ENGINE=InnoDB", 2, "near `INSERT`", "semicolon"),
        ("TABLE product", "TABLE public.product", 1, "public", "schema's name"),
    ] {
        let text = PRICE.replace(old, new);
        assert_tells(
            &checked(&text, None, Settings::default()).expect_err(&text),
            line,
            cause,
            way_out,
        );
    }
}

#[test]
fn an_answer_that_takes_the_result_away() {
    let mistake = checked(PRICE, Some("DROP TABLE product; SELECT 1"), Settings::default())
        .expect_err("it has no result");
    assert!(mistake.is_in_exercise);
    assert_eq!(mistake.line, 9);
}

fn lines_and_codes(text: &str) -> Vec<(u32, &'static str)> {
    let mistake = checked(text, None, Settings::default()).expect_err(text);
    mistake.all().map(|one| (one.line, one.code())).collect()
}

#[test]
fn all_mistakes_are_told_at_once() {
    let script = "UPDATE product SET price = ? WHERE id = $1;
        UPDATE product SET prize = 1;
        SELECT NOW() FROM product
            FOR UPDATE SKIP LOCKED;
        DELETE FROM produkt;
        BEGIN;";
    assert_eq!(
        lines_and_codes(
            &PRICE.replace("UPDATE product SET price = :price WHERE id = :id;", script)
        ),
        [
            (6, "sql-value"),
            (6, "sql-value"),
            (7, "sql-name"),
            (8, "sql-unsupported"),
            (9, "sql-unsupported"),
            (10, "sql-name"),
            (11, "sql-syntax"),
        ]
    );
}

#[test]
fn what_follows_from_a_mistake_is_none() {
    for (old, new) in [
        ("price int)", "price int,)"),
        (
            "UPDATE product SET price = :price",
            "SELECT prize AS p FROM product; UPDATE product SET price = :p",
        ),
        ("price = 95", "price 95"),
        ("-- worker", "-- client"),
        ("-- worker B", "-- werker B"),
        ("UPDATE", "BEGIN; ROLLBACK; UPDATE"),
    ] {
        assert_eq!(lines_and_codes(&PRICE.replace(old, new)).len(), 1, "{new}");
    }
}

#[test]
fn following_the_advice_about_a_servers_syntax_leads_to_a_verdict() {
    for script in [
        "SELECT price INTO @old FROM product WHERE id = :id;\nUPDATE product SET price = @old + 1 WHERE id = :id;",
        "SELECT id, price FROM product WHERE id = :id INTO @row, @old;\nUPDATE product SET price = @old WHERE id = @row;",
        "SELECT @old := price FROM product WHERE id = :id;\nUPDATE product SET price = @old + 1 WHERE id = :id;",
        "SET @new = :price + 1;\nUPDATE product SET price = @new WHERE id = :id;",
        "SELECT price INTO old FROM product WHERE id = :id;",
        "UPDATE product p SET p.price = p.price + 1, p.id = 7 WHERE p.id = :id;",
        "UPDATE product AS p SET p.price = :price WHERE p.id = :id RETURNING p.id;",
        "DELETE FROM product p WHERE p.id = :id;",
        "WITH new AS (SELECT 9 AS id) INSERT INTO product SELECT id, 1 FROM new ON CONFLICT DO NOTHING;",
    ] {
        let mistake = checked(PRICE, Some(script), Settings::default()).expect_err(script);
        let mut lines: Vec<_> = script.lines().map(str::to_owned).collect();
        for one in mistake.all() {
            if let Some((_, advised)) = one.help(Lang::En).split_once(": ") {
                lines[one.line as usize - 1] = advised.to_owned();
            }
        }
        let followed = lines.join("\n");
        assert!(checked(PRICE, Some(&followed), Settings::default()).is_ok(), "{followed}");
    }
}

#[test]
fn a_with_that_writes_and_an_interval_get_their_own_advice() {
    let with = "WITH old AS (INSERT INTO product VALUES (9, 1) RETURNING id) SELECT id FROM old";
    for (script, way_out) in
        [(with, "a statement of its own"), ("SELECT :now + INTERVAL 30 SECOND", "`:now + 30`")]
    {
        let mistake = checked(PRICE, Some(script), Settings::default()).expect_err(script);
        assert_tells(&mistake, 1, "syntax error", way_out);
    }
}
