//! A stranger's SQL reaches no file, and is stopped at a limit that has a name.

use crate::{PRICE, WITHDRAW, checked, explored, graded, says};
use fencelab::explore::Answer;
use fencelab_sql::{Database, Limit, Settings, Sqlite};
use std::path::Path;

#[test]
fn no_statement_reaches_a_file() {
    let file = Path::new(env!("CARGO_TARGET_TMPDIR")).join("reached.db");
    let name = file.display();
    for statement in [
        format!("ATTACH '{name}' AS other"),
        format!("VACUUM INTO '{name}'"),
        format!("SELECT load_extension('{name}')"),
        format!("SELECT writefile('{name}', 'x')"),
        "CREATE VIRTUAL TABLE t USING fts5(a)".to_owned(),
        "PRAGMA temp_store_directory = '.'".to_owned(),
    ] {
        let mistake = checked(PRICE, Some(&statement), Settings::default()).expect_err(&statement);
        assert!(["sql-unsupported", "sql-error"].contains(&mistake.code()), "{statement}");
        // The database refuses it by itself, too.
        assert!(Sqlite::new().expect("it opens").run(&statement, &[]).is_err(), "{statement}");
    }
    assert!(!file.exists());
}

#[test]
fn sqlite_keeps_its_own_tables() {
    for statement in [
        "SELECT * FROM pragma_database_list",
        "SELECT * FROM 'pragma_database_list'",
        "DELETE FROM sqlite_master",
        "SELECT * FROM dbstat",
    ] {
        assert!(checked(PRICE, Some(statement), Settings::default()).is_err(), "{statement}");
    }
}

#[test]
fn what_never_ends_or_eats_memory_is_stopped() {
    let endless = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n)";
    for (answer, limit) in [
        (format!("{endless} SELECT count(*) FROM n"), Limit::Instructions),
        (format!("{endless} INSERT INTO product SELECT i + 10, 0 FROM n"), Limit::Instructions),
        (format!("CREATE TABLE big AS {endless} SELECT i FROM n"), Limit::Instructions),
        (format!("{endless} SELECT i FROM n"), Limit::Rows),
        (format!("{endless} INSERT INTO product SELECT i + :token * 10000, 0 FROM n LIMIT 900"), Limit::Rows),
        ("SELECT zeroblob(1000000000)".to_owned(), Limit::Memory),
        ("WITH RECURSIVE s(t) AS (SELECT 'x' UNION ALL SELECT t || t FROM s) SELECT max(t) FROM s".to_owned(), Limit::Memory),
        (format!("{endless} INSERT INTO product SELECT i + 10, zeroblob(3000) FROM n LIMIT 200"), Limit::Memory),
    ] {
        // With a result that nothing changes, no verdict comes first.
        let report = graded(&PRICE.replace("SELECT id, price FROM product", "SELECT 1"), &answer);
        assert_eq!(report.answer, Answer::Stopped, "{answer}");
        assert_eq!(report.limit.map(|(limit, _)| limit), Some(limit), "{answer}");
        assert!(says(&report).contains(&format!("the limit on {}", limit.as_text())));
    }
}

#[test]
fn the_search_has_a_limit() {
    let report = checked(WITHDRAW, None, Settings { states_max: 10, ..Settings::default() })
        .expect("it's readable");
    assert_eq!((report.answer, report.limit), (Answer::Stopped, Some((Limit::States, None))));
}

#[test]
fn so_have_the_runs_of_statements_and_all_memory_together() {
    let large =
        "CREATE TABLE large AS WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n)
                 SELECT zeroblob(2000) FROM n LIMIT 100;";
    let many_values: String = (0..1_000).map(|number| format!(", :text AS c{number}")).collect();
    for (script, limit, words) in [
        (
            large.to_owned() + &"UPDATE t SET n = n + :token WHERE id = 1;".repeat(19),
            Limit::Statements,
            "limit on statements was reached (12500 runs",
        ),
        (
            format!("UPDATE t SET n = n + :token WHERE id = 1; SELECT n{many_values} FROM t;")
                .repeat(2),
            Limit::TotalMemory,
            "limit on total memory was reached (64 MB",
        ),
    ] {
        let text = "x".repeat(3_000);
        let report = explored(&format!(
            "CREATE TABLE t (id int PRIMARY KEY, n bigint); INSERT INTO t VALUES (1, 0);
             -- worker A, B, C, D: text = '{text}'
             {script}
             -- result
             SELECT 1"
        ));
        assert_eq!(report.limit, Some((limit, None)));
        assert!(says(&report).contains(words), "{}", says(&report));
    }
}

#[test]
fn so_has_the_text() {
    for answer in ["SELECT 1;".repeat(21), " ".repeat(70_000)] {
        let mistake =
            checked(PRICE, Some(&answer), Settings::default()).expect_err("it's too long");
        assert_eq!(mistake.code(), "sql-too-long");
    }
}
