//! What no order breaks on SQLite, and still isn't called safe.

use crate::{assert_safe, explored};
use fencelab::{explore::Answer, wording::Lang};
use fencelab_sql::{DoubtKind, wording};

/// A file whose result is right whatever the script does, so that only doubts decide. The script starts on line 4.
fn file(script: &str) -> String {
    format!(
        "CREATE TABLE t (id int PRIMARY KEY, a int, b int); INSERT INTO t VALUES (1, 0, 0), (2, 5, 0);
         CREATE TABLE u (id int, a int, b int); INSERT INTO u VALUES (1, 0, 0);
         -- worker A, B: id = 1
         {script};
         -- result
         SELECT 1;"
    )
}

#[track_caller]
fn assert_doubt(script: &str, kind: &DoubtKind) {
    let report = explored(&file(script));
    assert_eq!(report.answer, Answer::NothingToBreak, "{script}");
    for lang in [Lang::Zh, Lang::En] {
        assert!(wording::answer(&report, lang).len() > 60);
    }
    let doubt = report.doubt.expect("it has a reason");
    assert_eq!((&doubt.kind, doubt.line), (kind, 4), "{script}");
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
        assert_doubt(script, &DoubtKind::NotAtomic);
    }
}

#[test]
fn a_lock_on_rows_that_come_and_go() {
    for script in [
        "BEGIN; UPDATE u SET a = 0 WHERE id = :id; INSERT INTO u VALUES (:id, 1, 0); COMMIT",
        "BEGIN; SELECT a FROM u ORDER BY a DESC LIMIT 1 FOR UPDATE; INSERT INTO u VALUES (1, :a + 1, 0); COMMIT",
        "BEGIN; UPDATE t SET b = b + 1 WHERE a = 0; UPDATE t SET a = 0 WHERE id = 2; COMMIT",
    ] {
        assert_doubt(script, &DoubtKind::NewRows);
    }
}

#[test]
fn other_things_that_servers_do_differently() {
    assert_doubt(
        "BEGIN; UPDATE t SET a = 1 WHERE id = :id; SELECT a FROM u; COMMIT",
        &DoubtKind::UnlockedRead,
    );
    assert_doubt(
        "UPDATE t SET a = :token, b = a WHERE id = :id",
        &DoubtKind::ReusedColumn("a".into()),
    );
    let insert = "INSERT INTO u VALUES (1, 1, 1) RETURNING rowid AS new";
    assert_doubt(
        &format!("BEGIN; {insert}; UPDATE t SET a = :new WHERE id = 1; COMMIT"),
        &DoubtKind::GeneratedId,
    );
    assert_safe(&explored(&file(&format!(
        "BEGIN; {insert}; INSERT INTO u VALUES (:new, 0, 0); COMMIT"
    ))));
    assert_doubt("REPLACE INTO t VALUES (1, 1, 1)", &DoubtKind::Replace);
    assert_doubt("INSERT OR REPLACE INTO t VALUES (1, 1, 1)", &DoubtKind::Replace);
    assert_doubt("SELECT a FROM t; UPDATE u SET a = :a", &DoubtKind::SeveralRows);
    assert_doubt("SELECT a FROM t LIMIT 1; UPDATE u SET a = :a", &DoubtKind::SeveralRows);
    assert_doubt("UPDATE t SET a = 1 WHERE id = 9", &DoubtKind::NobodySucceeds);
}

#[test]
fn what_is_atomic_everywhere_raises_none() {
    for script in [
        "INSERT INTO u VALUES (1, 1, 1), (2, 2, 2)",
        "UPDATE t SET a = a + 1 WHERE id IN (1, 2)",
        "UPDATE t SET b = a, a = GREATEST(a, :token) WHERE id = :id AND a IS DISTINCT FROM 7",
        "UPDATE t SET a = a + 1 WHERE id = :id RETURNING a; INSERT INTO u VALUES (1, :a, 0)",
        "SELECT count(*) AS n FROM t JOIN u; UPDATE t SET a = :n WHERE id = :id",
        "BEGIN; SELECT a FROM u; SELECT b FROM t WHERE id = :id FOR UPDATE; UPDATE t SET b = :b WHERE id = :id; COMMIT",
        "BEGIN; DELETE FROM u WHERE id = :id; INSERT INTO u VALUES (:id, 0, 0); COMMIT",
    ] {
        assert_safe(&explored(&file(script)));
    }
}

#[test]
fn if_nobody_succeeds_the_line_is_the_one_that_nobody_passes() {
    let report = explored(&file(
        "UPDATE t SET a = :token WHERE id = :id AND a < :token;\nUPDATE t SET b = 1 WHERE id = :id AND a < :token",
    ));
    assert_eq!(
        report.doubt.map(|doubt| (doubt.kind, doubt.line)),
        Some((DoubtKind::NobodySucceeds, 5))
    );
}
