//! Following the advice of a "not proved" leads to "safe", in one go.

use crate::{assert_safe, explored, says};
use fencelab::wording::Lang;
use fencelab_sql::wording;
use std::{collections::HashSet, mem::discriminant};

const FILE: &str = "
    CREATE TABLE item (id int PRIMARY KEY, n int NOT NULL, m int NOT NULL, extra int);
    INSERT INTO item VALUES (1, 5, 0, NULL), (2, 5, 0, NULL);
    CREATE TABLE log (name varchar(9) NOT NULL);
    -- worker A: id = 1, name = 'li', half = 2
    -- worker B: id = 1, name = 'wu', half = 2
";

const ADD: &str = "UPDATE item SET n = n + 1 WHERE id = :id;";
const LOCK: &str = "SELECT n, m FROM item WHERE id = :id FOR UPDATE;";

/// A script, words of its advice, and the script after following them.
fn examples() -> Vec<(String, &'static str, String)> {
    let set = |change: &str| format!("UPDATE item SET {change} WHERE id = :id;");
    let transaction = |statements: String| format!("BEGIN; {statements} COMMIT;");
    let new_table = |columns: &str, values: &str| {
        format!("CREATE TABLE new ({columns}); INSERT INTO new VALUES ({values});")
    };
    let new_column = |column: &str, condition: &str| {
        format!(
            "ALTER TABLE item ADD c {column}; UPDATE item SET n = 0 WHERE id = :id AND {condition};"
        )
    };
    let other = "UPDATE item SET m = m + 1 WHERE id = 2;";
    let may_miss =
        format!("UPDATE item SET m = 1 WHERE id = :id AND m = 0; -- 0 rows is fine\n{other}");
    vec![
        (
            "INSERT INTO log SELECT :name WHERE NOT EXISTS (SELECT 1 FROM log WHERE name = :name);".into(),
            "a unique index is enough, with a plain INSERT … VALUES",
            "CREATE UNIQUE INDEX once ON log (name); INSERT INTO log VALUES (:name);".into(),
        ),
        (
            set("m = (SELECT n FROM item WHERE id = 2)"),
            "by its key with SELECT … FOR UPDATE in a transaction",
            transaction("SELECT n FROM item WHERE id = 2 FOR UPDATE;".to_owned() + &set("m = :n")),
        ),
        (
            transaction(format!("{ADD} SELECT 1 FROM item WHERE id = 2 AND m = 0;")),
            "one row by its key, add FOR UPDATE",
            transaction(format!("{ADD} SELECT 1 FROM item WHERE id = 2 AND m = 0 FOR UPDATE;")),
        ),
        (
            transaction(format!("{LOCK} SELECT 1 WHERE (SELECT count(*) FROM log) < 9; INSERT INTO log VALUES (:name);")),
            "keep the count in the locked row",
            transaction(format!("{LOCK} SELECT 1 WHERE :m < 9; {} INSERT INTO log VALUES (:name);", set("m = m + 1"))),
        ),
        (set("n = n + 1, m = n"), "Set `n` last", set("m = n, n = n + 1")),
        (set("n = m, m = n"), "read their old values first", transaction(LOCK.to_owned() + &set("n = :m, m = :n"))),
        ("REPLACE INTO item VALUES (:id, 0, 0, 0);".into(), "UPDATE the row by its key", set("n = 0, m = 0, extra = 0")),
        (
            "SELECT n FROM item ORDER BY m LIMIT 1; SELECT :n;".into(),
            "end with the primary key",
            "SELECT n FROM item ORDER BY m, id LIMIT 1; SELECT :n;".into(),
        ),
        (
            transaction("DELETE FROM item WHERE id = :id; INSERT INTO item VALUES (:id, 0, 0, 0);".into()),
            "UPDATE it rather than replacing it",
            set("n = 0, m = 0, extra = 0"),
        ),
        (
            "CREATE TABLE new (id serial PRIMARY KEY, n int); BEGIN; INSERT INTO new (n) VALUES (1); COMMIT;".into(),
            "leave it out with `-- result`",
            "CREATE TABLE new (id serial PRIMARY KEY, n int); BEGIN; INSERT INTO new (n) VALUES (1); COMMIT;\n-- result\nSELECT n FROM new".into(),
        ),
        (ADD.replace(":id", "9"), "Check its WHERE", ADD.into()),
        ("UPDATE item SET m = m + 1;".into(), "name one row in each statement", set("m = m + 1") + other),
        (
            set("extra = 1") + &transaction(format!("{ADD} {other}")),
            "Put all the writes into one transaction",
            transaction(set("extra = 1") + ADD + other),
        ),
        (transaction(may_miss.clone()), "Lock that row first", transaction(format!("{LOCK} {may_miss}"))),
        (new_table("c int", "5000000000"), "`bigint`", new_table("c bigint", "5000000000")),
        (new_table("c int PRIMARY KEY", "NULL"), "Give it a value", new_table("c int PRIMARY KEY", ":id")),
        (
            format!("{ADD} INSERT IGNORE INTO log VALUES (NULLIF(:name, 'li'));\n-- result\nSELECT name FROM log"),
            "Remove IGNORE",
            format!("{ADD} INSERT INTO log VALUES (NULLIF(:name, 'li'));\n-- result\nSELECT name FROM log"),
        ),
        (
            new_column("int DEFAULT 100000", "c * c > 0"),
            "Use `bigint`",
            new_column("bigint DEFAULT 100000", "c * c > 0"),
        ),
        ("SELECT 1 WHERE :name <> 'LI';".into(), "normalise case", "SELECT 1 WHERE :name <> 'li';".into()),
        (new_column("text DEFAULT '1'", "c < '2'"), "Use whole numbers", new_column("int DEFAULT 1", "c < 2")),
        (
            new_column("decimal(9,2) DEFAULT 0.1", "c + 0.2 < 1"),
            "such as cents",
            new_column("int DEFAULT 10", "c + 20 < 100"),
        ),
        (new_column("text DEFAULT '1'", "c = 1"), "the same type", new_column("text DEFAULT '1'", "c = '1'")),
        (new_column("float DEFAULT 1", "c > 0"), "`decimal(10,2)`", new_column("decimal(10,2) DEFAULT 1", "c > 0")),
        (
            new_column("datetime DEFAULT CURRENT_TIMESTAMP", "c > '1999'"),
            "count versions in a whole number",
            new_column("int DEFAULT 1", "c > 0"),
        ),
        (new_table("c int", "1").replacen(';', " ENGINE=MyISAM;", 1), "Do without that", new_table("c int", "1")),
        (set("extra = GREATEST(extra, 1)"), "COALESCE", set("extra = GREATEST(COALESCE(extra, 0), 1)")),
        (set("m = 5 / 2"), "give each worker the value", set("m = :half")),
        ("SELECT :name || 'x';".into(), "use CONCAT", "SELECT CONCAT(:name, 'x');".into()),
        (set("m = max(m, 1)"), "GREATEST", set("m = GREATEST(m, 1)")),
    ]
}

#[test]
fn each_piece_of_advice_leads_to_safe() {
    let mut kinds = HashSet::new();
    for (script, advice, followed) in examples() {
        let report = explored(&format!("{FILE}{script}"));
        let said = says(&report);
        assert!(said.starts_with("Not proved") && said.contains(advice), "{script}\n{said}");
        assert!(wording::answer(&report, Lang::Zh).starts_with("不能证明安全"));
        kinds.insert(discriminant(&report.doubt.expect("it has a reason").kind));
        assert_safe(&explored(&format!("{FILE}{followed}")));
    }
    assert_eq!(kinds.len(), 23, "every kind of doubt has an example");
}
