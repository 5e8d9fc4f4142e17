//! Only what's on the list is called safe.

use crate::{assert_safe, explored, says};
use fencelab::explore::Answer;
use fencelab_sql::DoubtKind;

const TABLES: &str = "\
    CREATE TABLE t (id int PRIMARY KEY, a int, b int); INSERT INTO t VALUES (1, 0, 0), (2, 5, 0); \
    CREATE TABLE u (id int, a int, b int); INSERT INTO u VALUES (1, 0, 0); \
    CREATE TABLE k (id int PRIMARY KEY, a int); INSERT INTO k VALUES (1, 0); \
    CREATE TABLE g (id serial PRIMARY KEY, a int);";

/// A file whose result is right whatever the script does, so that only the list decides. The script
/// starts on line 3.
fn file(tables: &str, script: &str) -> String {
    format!("{tables}\n-- worker A, B: id = 1, s = 'x'\n{script};\n-- result\nSELECT 1;")
}

/// A table `v` with one row, whose column `c` has this definition and value.
fn one_column(definition: &str, value: &str) -> String {
    format!(
        "CREATE TABLE v (id int PRIMARY KEY, c {definition}); INSERT INTO v VALUES (1, {value});"
    )
}

#[track_caller]
fn assert_doubt(tables: &str, script: &str, code: &str) {
    let report = explored(&file(tables, script));
    assert_eq!(report.answer, Answer::NothingToBreak, "{tables}\n{script}");
    let said = says(&report);
    let doubt = report.doubt.expect("it has a reason");
    assert_eq!((doubt.kind.code(), doubt.line), (code, 3), "{tables}\n{script}\n{said}");
}

#[test]
fn rows_may_be_ordered_if_each_pair_may() {
    let update =
        |condition: &str| format!("UPDATE t SET a = :token, b = 1 WHERE id = :id AND {condition}");
    for condition in ["(a, b) < (:token, 1)", "((:token, 1) >= (COALESCE(a, 0), b + 1))"] {
        assert_safe(&explored(&file(TABLES, &update(condition))));
    }
    assert_doubt(TABLES, &update("(a, :s) < (:token, 'y')"), "collation");
    assert_doubt(TABLES, &update("(a, b) < (:token, :s)"), "value-type");
    assert_doubt(TABLES, &update("(a, b) <> (:token, 1)"), "unlisted");
    assert_doubt(TABLES, "UPDATE t SET b = 1 WHERE (id, a) <= (1, 1)", "no-key");
}

#[test]
fn a_lock_that_reads_other_rows() {
    for script in [
        "UPDATE t SET a = (SELECT a FROM u) WHERE id = :id",
        "UPDATE t SET a = 1 WHERE id IN (SELECT id FROM t)",
        "UPDATE t SET a = u.a FROM u WHERE u.id = t.id",
        "UPDATE t SET a = 1 WHERE (id, b, b) IN u",
        "WITH one AS (SELECT a FROM u) UPDATE t SET a = 1 WHERE id = :id",
        "INSERT INTO u SELECT * FROM t",
        "INSERT INTO u SELECT count(*), 0, 0 FROM t",
        "INSERT INTO u VALUES ((SELECT max(id) + 1 FROM u), 0, 0)",
        "BEGIN; SELECT count(*) FROM t FOR UPDATE; COMMIT",
        "BEGIN; SELECT t.a FROM t JOIN u ON u.id = t.id FOR UPDATE; COMMIT",
        "BEGIN; SELECT x.a FROM t x, t y FOR UPDATE; COMMIT",
        "BEGIN; SELECT a FROM t WHERE NOT EXISTS (SELECT 1 FROM u WHERE id = 9) FOR UPDATE; COMMIT",
        "BEGIN; SELECT 1 WHERE NOT EXISTS (SELECT 1 FROM u WHERE id = 9) FOR UPDATE; COMMIT",
    ] {
        assert_doubt(TABLES, script, "not-atomic");
    }
}

#[test]
fn a_lock_on_rows_that_come_and_go() {
    for script in [
        "BEGIN; UPDATE u SET a = 0 WHERE id = :id; INSERT INTO u VALUES (:id, 1, 0); COMMIT",
        "BEGIN; SELECT a FROM u ORDER BY a DESC LIMIT 1 FOR UPDATE; INSERT INTO u VALUES (1, :a + 1, 0); COMMIT",
        "BEGIN; UPDATE t SET b = b + 1 WHERE a = 0; UPDATE t SET a = 0 WHERE id = 2; COMMIT",
        "BEGIN; DELETE FROM t WHERE id = :id; INSERT INTO t VALUES (:id, 0, 0); COMMIT",
        "BEGIN; SELECT a FROM t ORDER BY a FOR UPDATE; COMMIT",
        "UPDATE t SET id = id + 10 WHERE id = :id",
    ] {
        assert_doubt(TABLES, script, "new-rows");
    }
}

#[test]
fn a_write_names_one_row_by_a_whole_key() {
    for condition in
        ["id IN (1, 2)", "id >= 1", "id = 1 OR b = 0", "NOT id = 2", "id = b + 1", "TRUE"]
    {
        assert_doubt(TABLES, &format!("UPDATE t SET a = a + 1 WHERE {condition}"), "no-key");
    }
    assert_doubt(TABLES, "DELETE FROM u WHERE id = :id", "no-key");
    let pair =
        "CREATE TABLE p (x int, y int, n int, UNIQUE (x, y)); INSERT INTO p VALUES (1, 1, 0);";
    assert_doubt(pair, "UPDATE p SET n = 1 WHERE x = 1", "no-key");
    assert_safe(&explored(&file(pair, "UPDATE p SET n = 1 WHERE x = 1 AND (:id = p.y)")));
}

#[test]
fn a_transaction_reads_what_it_holds() {
    let write = "UPDATE t SET a = 1 WHERE id = :id";
    let read = "SELECT a FROM t WHERE id = :id";
    for statements in [
        format!("{write}; SELECT a FROM u"),
        format!("{write}; SELECT a FROM t WHERE id = 2"),
        format!("{write}; SELECT count(*) FROM t WHERE id = :id"),
        format!("{write}; SELECT 1 WHERE EXISTS (SELECT 1 FROM u)"),
        // MySQL has taken its snapshot before the lock.
        format!("SELECT a FROM u; {read} FOR UPDATE; {read}"),
        format!(
            "{write}; {read}; SELECT a FROM k WHERE id = 1 FOR UPDATE; SELECT a FROM k WHERE id = 1"
        ),
    ] {
        assert_doubt(TABLES, &format!("BEGIN; {statements}; COMMIT"), "unlocked-read");
    }
    let may_miss = format!(
        "BEGIN; {write} AND a = 0; -- 0 rows is fine\nUPDATE k SET a = 1 WHERE id = 1; COMMIT"
    );
    assert_doubt(TABLES, &may_miss, "zero-rows");
}

#[test]
fn a_transaction_that_can_deadlock_follows_no_write() {
    let [one, two] = [1, 2].map(|id| format!("UPDATE t SET a = a + 1 WHERE id = {id};"));
    let other = "UPDATE k SET a = a + 1 WHERE id = 1;";
    assert_doubt(TABLES, &format!("{other} BEGIN; {one} {two} COMMIT"), "deadlock");
    let crossed = format!("BEGIN; {one} {other} COMMIT; BEGIN; {other} {one} COMMIT");
    assert_doubt(TABLES, &crossed, "deadlock");
    assert_safe(&explored(&file(TABLES, &format!("BEGIN; {one} {two} COMMIT; {other}"))));
    assert_safe(&explored(&file(TABLES, &format!("{two} BEGIN; {one} {other} {one} COMMIT"))));
}

#[test]
fn a_step_that_another_can_draw_into_a_deadlock_follows_no_write() {
    let tables = "\
        CREATE TABLE t (id int PRIMARY KEY, code int UNIQUE, a int); INSERT INTO t VALUES (1, 1, 0), (2, 2, 0); \
        CREATE TABLE k (id int PRIMARY KEY, code int UNIQUE, a int); INSERT INTO k VALUES (1, 1, 0); \
        CREATE TABLE u (id int PRIMARY KEY, a int); INSERT INTO u VALUES (1, 0); \
        CREATE TABLE child (id bigint PRIMARY KEY, t int, FOREIGN KEY (t) REFERENCES t (id));";
    let [one, two, by_code] =
        ["id = 1", "id = 2", "code = 1"].map(|row| format!("UPDATE t SET a = a + 1 WHERE {row};"));
    let other = "UPDATE k SET a = a + 1 WHERE id = 1;";
    let third = "UPDATE u SET a = a + 1 WHERE id = 1;";
    let child = "INSERT INTO child VALUES (:token, 1);";
    for script in [
        format!("BEGIN; {one} {by_code} COMMIT; {by_code}"),
        format!("BEGIN; {one} {other} {two} COMMIT; BEGIN; {two} {other} COMMIT;"),
        "UPDATE k SET a = 1 WHERE code = 1; DELETE FROM k WHERE id = 1".to_owned(),
        format!("BEGIN; {child} {one} COMMIT; {one}"),
        format!(
            "BEGIN; {one} {other} COMMIT; BEGIN; {other} {third} COMMIT; BEGIN; {third} {one} COMMIT"
        ),
    ] {
        assert_doubt(tables, script.trim_end_matches(';'), "deadlock");
    }
    for script in [
        format!("BEGIN; {one} {two} COMMIT; {one}"),
        format!("BEGIN; {one} {by_code} COMMIT; {other}"),
        format!("{one} {by_code}"),
        format!("BEGIN; {one} {two} COMMIT; BEGIN; {one} {other} COMMIT"),
    ] {
        assert_safe(&explored(&file(tables, script.trim_end_matches(';'))));
    }
}

#[test]
fn other_statements_that_servers_run_differently() {
    let insert = "INSERT INTO g (a) VALUES (1) RETURNING id AS new";
    for (script, code) in [
        ("UPDATE t SET a = :token, b = a WHERE id = :id", "reused-column"),
        ("UPDATE t SET a = 1, b = CASE WHEN a = 1 THEN 2 END WHERE id = :id", "reused-column"),
        (&format!("BEGIN; {insert}; UPDATE t SET a = :new WHERE id = 1; COMMIT"), "generated-id"),
        (&format!("{insert}; SELECT 1 WHERE :new < 3"), "generated-id"),
        ("REPLACE INTO t VALUES (1, 1, 1)", "replace"),
        ("INSERT OR REPLACE INTO t VALUES (1, 1, 1)", "replace"),
        ("SELECT a FROM t; UPDATE k SET a = :a WHERE id = 1", "several-rows"),
        ("SELECT a FROM t LIMIT 1; UPDATE k SET a = :a WHERE id = 1", "several-rows"),
        ("SELECT a FROM t ORDER BY b LIMIT 1; UPDATE k SET a = :a WHERE id = 1", "several-rows"),
        ("SELECT a FROM t ORDER BY a, id LIMIT 1; SELECT :a", "several-rows"),
        ("SELECT 1 WHERE (SELECT a FROM t) = 0", "several-rows"),
        ("SELECT a, max(b) FROM t", "several-rows"),
        ("UPDATE t SET a = 1 WHERE id = 9", "nobody-succeeds"),
        ("UPDATE t SET a = 4 / 2 WHERE id = 1", "unlisted"),
        ("UPDATE t SET a = max(a, 1) WHERE id = 1", "unlisted"),
        ("SELECT 1 WHERE :s LIKE 'X'", "unlisted"),
        ("SELECT length(:s)", "unlisted"),
        (r"SELECT 'a\b'", "unlisted"),
        ("SELECT 1 UNION SELECT 2", "unlisted"),
        ("UPDATE t SET a = 7 / 2 WHERE id = 1", "server-dependent"),
        ("SELECT :s || 'y'", "server-dependent"),
        ("SELECT LEAST(1, GREATEST(NULL, 2))", "server-dependent"),
        ("SELECT CONCAT(:s, NULL)", "server-dependent"),
    ] {
        assert_doubt(TABLES, script, code);
    }
}

#[test]
fn values_are_plain() {
    for (column, value, change, code) in [
        ("tinyint", "126", "c = c + 1 WHERE", "misfit"),
        ("int", "0", "c = 2147483647 + :id WHERE", "misfit"),
        ("int", "0", "c = 1.5 WHERE", "misfit"),
        ("int", "0", "c = :s WHERE", "misfit"),
        ("int", "100000", "c = 1 WHERE c * c > 0 AND", "misfit"),
        ("int unsigned", "0", "c = GREATEST(c - 1, 0) WHERE", "misfit"),
        ("varchar(2)", "''", "c = 'abc' WHERE", "misfit"),
        ("enum('a', 'b')", "'a'", "c = :s WHERE", "misfit"),
        ("decimal(3, 2)", "9.5", "c = c + 1 WHERE", "misfit"),
        ("varchar(9)", "'X'", "c = 'y' WHERE c <> :s AND", "collation"),
        ("varchar(9)", "'x '", "c = 'y' WHERE c <> :s AND", "collation"),
        ("varchar(9)", "'é'", "c = 'y' WHERE c <> 'e' AND", "collation"),
        ("varchar(9)", "'a'", "c = 'b' WHERE c < :s AND", "collation"),
        ("decimal(9, 2)", "0.1", "c = 0 WHERE c + 0.2 < 9 AND", "decimal"),
        ("decimal(9, 2)", "0.15", "c = c * 0.5 WHERE", "decimal"),
        ("decimal(9, 2) CHECK (c < 9)", "0.1", "c = c + 0.2 WHERE", "decimal"),
        ("varchar(9)", "'07'", "c = '1' WHERE c <> 7 AND", "value-type"),
        ("float", "0.1", "c = c + 1 WHERE", "value-type"),
        ("numeric", "1", "c = c + 1 WHERE", "value-type"),
        ("date", "'2026-01-01'", "c = NULL WHERE c > '2025-1-1' AND", "value-type"),
        ("date UNIQUE", "NULL", "c = '2026-01-01' WHERE", "value-type"),
        ("varchar(9) COLLATE utf8mb4_turkish_ci", "'x'", "c = :s WHERE c = :s AND", "value-type"),
    ] {
        assert_doubt(&one_column(column, value), &format!("UPDATE v SET {change} id = :id"), code);
    }
    let returned = "UPDATE v SET c = c + 0.2 WHERE id = 1 RETURNING c; SELECT 1 WHERE :c < 9";
    assert_doubt(&one_column("decimal(9, 2)", "0.1"), returned, "decimal");
    assert_doubt(
        &one_column("decimal(9, 2) UNIQUE", "0.1"),
        "INSERT INTO v VALUES (2, 0.101)",
        "decimal",
    );
    let required = one_column("int NOT NULL", "0");
    assert_doubt(&required, "INSERT INTO v VALUES (NULL, 0)", "misfit");
    assert_doubt(&required, "INSERT IGNORE INTO v VALUES (:token, NULL)", "misfit");
    assert_doubt(&one_column("text UNIQUE", "'X'"), "INSERT INTO v VALUES (2, :s)", "collation");
}

#[test]
fn tables_are_plain() {
    let child =
        "CREATE TABLE p (id int PRIMARY KEY); INSERT INTO p VALUES (1), (2); CREATE TABLE v";
    let foreign_key = format!("{child} (id int, FOREIGN KEY (id) REFERENCES p (id));");
    let insert = "INSERT INTO v VALUES (1)";
    for tables in [
        "CREATE TABLE v (id int) ENGINE=MEMORY;",
        "CREATE TABLE v (id int) DEFAULT CHARSET=latin1;",
        "CREATE TABLE v (id int UNIQUE ON CONFLICT REPLACE);",
        "CREATE TABLE v (id int CHECK (id / 2 < 1));",
        "CREATE TABLE v (id int); CREATE UNIQUE INDEX i ON v (id) WHERE id > 1;",
        &format!("{child} (id int REFERENCES p (id));"),
    ] {
        assert_doubt(tables, insert, "table-option");
    }
    assert_doubt(&foreign_key, "DELETE FROM p WHERE id = 2", "table-option");
    assert_safe(&explored(&file(&foreign_key, insert)));
    let unused =
        format!("{TABLES} CREATE TABLE odd (at date) ENGINE=MyISAM; ALTER TABLE t ADD j json;");
    assert_safe(&explored(&file(&unused, "UPDATE t SET a = 1 WHERE id = :id AND j IS NULL")));
}

#[test]
fn what_is_on_the_list_is_safe() {
    let write = "UPDATE t SET a = a + 1 WHERE id = :id";
    for script in [
        "INSERT INTO u VALUES (1, 1, 1), (2, 2, 2)",
        "INSERT INTO u SELECT :id, 1, 1 FROM DUAL",
        "UPDATE t SET b = a, a = GREATEST(a, :token) WHERE id = :id AND a IS DISTINCT FROM 7",
        "UPDATE t SET a = -ABS(b * 2) WHERE (id = :id AND a = 0) OR (a BETWEEN 1 AND 9 AND id = :id)",
        &format!("{write} RETURNING a; INSERT INTO u VALUES (1, :a, 0)"),
        "SELECT count(*) AS n FROM t JOIN u; UPDATE t SET a = :n WHERE id = :id",
        "SELECT a FROM t ORDER BY id DESC LIMIT 1; UPDATE t SET b = :a WHERE id = :id",
        "SELECT * FROM t WHERE id = :id LIMIT 1; UPDATE t SET b = :a WHERE id = :id",
        "SELECT b FROM t; SELECT 1 WHERE :b NOT IN (SELECT a + 1 FROM u) AND :s <> '好'",
        "BEGIN; SELECT a FROM t WHERE id = :id ORDER BY id LIMIT 1 FOR UPDATE; SELECT :a; COMMIT",
        "BEGIN; SELECT 1 FROM u; SELECT b FROM t WHERE id = :id FOR UPDATE; UPDATE t SET b = :b WHERE id = :id; COMMIT",
        &format!(
            "BEGIN; {write}; SELECT a FROM t WHERE id = :id; SELECT 1 WHERE :a > 0; {write}; COMMIT"
        ),
        "BEGIN; INSERT INTO g (a) VALUES (1) RETURNING id AS new; INSERT INTO u VALUES (:new, 0, 0); COMMIT",
        "DELETE FROM t WHERE id = :id",
    ] {
        assert_safe(&explored(&file(TABLES, script)));
    }
}

#[test]
fn a_copy_of_a_generated_id_that_is_read() {
    let copy =
        "INSERT INTO g (a) VALUES (1) RETURNING id AS new; INSERT INTO u VALUES (2, :new, 0)";
    assert_doubt(TABLES, &format!("{copy}; SELECT max(a) FROM u"), "generated-id");

    let script = file(TABLES, &format!("BEGIN; {copy}; COMMIT"));
    let report = explored(&script.replace("SELECT 1;", "SELECT a FROM u;"));
    assert_eq!(report.doubt.map(|doubt| doubt.kind.code()), Some("generated-id"));
}

#[test]
fn what_sqlite_alone_computes_breaks_nothing() {
    let late_write = |column: &str, value: &str, change: &str| {
        let tables = one_column(column, value);
        explored(&format!(
            "{tables}\n-- worker A: n = 1\n-- worker B: n = 2\nUPDATE v SET {change}"
        ))
    };
    assert_eq!(late_write("int", "0", "c = :n * 4 / 2 + GREATEST(0, 1)").answer, Answer::Broken);
    assert_eq!(late_write("float", "0", "c = :n").answer, Answer::Broken);
    for (column, value, change) in [
        ("int", "0", "c = :n * 3 / 2"),
        ("int", "NULL", "c = COALESCE(GREATEST(c, NULL), :n)"),
        ("text", "''", "c = 'x' || :n"),
        ("tinyint", "0", "c = :n * 100"),
        ("decimal(9, 2)", "0.1", "c = :n WHERE c + 0.2 <> 0.3"),
        ("datetime DEFAULT now()", "'2026-01-01'", "id = :n WHERE c = '2026-01-01'"),
    ] {
        assert_eq!(late_write(column, value, change).answer, Answer::NothingToBreak, "{change}");
    }
}

#[test]
fn if_nobody_succeeds_the_line_is_the_one_that_nobody_passes() {
    let fenced = "UPDATE t SET a = :token WHERE id = :id AND a < :token";
    let report = explored(&file(TABLES, &format!("{fenced};\n{fenced}")));
    assert_eq!(
        report.doubt.map(|doubt| (doubt.kind, doubt.line)),
        Some((DoubtKind::NobodySucceeds, 4))
    );
}
