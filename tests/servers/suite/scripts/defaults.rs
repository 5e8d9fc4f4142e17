//! A pass that checked nothing is no pass, and a check leaves the application's locks alone.

use super::{Database, cases::default};
use fencelab::{explore::Answer, wording::Lang};
use fencelab_sql::{Value, server::NoReport, wording};

const TAKE: &str = "SELECT 1 FROM dual WHERE GET_LOCK('job', 10) = 1;";
const RELEASE: &str = "SELECT RELEASE_LOCK('job');";

impl Database {
    #[track_caller]
    fn assert_doubt(&self, text: &str, code: &str) {
        let report = self.report(text);
        let says = wording::answer(&report, Lang::En);
        assert_eq!(report.answer, Answer::NothingToBreak, "{text}\n{says}");
        assert_eq!(report.doubt.map(|doubt| doubt.kind.code()), Some(code), "{says}");
    }

    fn message(&self, text: &str) -> String {
        let checked = self.check(text);
        let Err(NoReport::Mistake(mistake)) = &checked else { unreachable!("{text}\n{checked:?}") };
        mistake.message(Lang::En)
    }
}

#[test]
fn postgresql_passes_nothing_unchecked() {
    let database = Database::postgresql();
    database.assert_answer(&default("never-with-words.broken"), Answer::Broken);
    database.assert_doubt(&default("count-in-code.refused"), "unused-result");

    let unmarked = default("unmarked-lease.refused");
    database.assert_doubt(&unmarked, "unmarked-lease");
    let fenced =
        unmarked.replace(" WHERE id = 7", ", fence = :token WHERE id = 7 AND fence < :token");
    let says = database.says(&fenced);
    assert!(says.starts_with("Held") && says.contains("passes that way too"), "{says}");

    let report = database.report(&default("opposite-transfers"));
    let verdict = wording::summary(&report, Lang::En).verdict;
    assert!(verdict.starts_with("Held") && verdict.contains("can deadlock"), "{verdict}");
}

#[test]
fn postgresql_keeps_advisory_locks_within_a_database() {
    let database = Database::postgresql();
    let mut application = database.0.connect(None).expect("it runs");
    application.run(&["SELECT pg_advisory_lock(77)".to_owned()]).expect("it's free");

    let kept = default("lock-in-use.mysql.holds").replace(TAKE, "SELECT pg_advisory_lock(77);");
    database.assert_answer(&kept.replace(RELEASE, "SELECT pg_advisory_unlock(77);"), Answer::Safe);
    database.assert_doubt(&kept.replace(RELEASE, ""), "never-released");
}

#[test]
fn mysql_gives_locks_names_of_its_own() {
    let database = Database::mysql();
    leaves_the_applications_lock_alone(&database);
    database.assert_doubt(&default("never-released.mysql.refused"), "never-released");
    database.assert_answer(&with_names("job", "JOB"), Answer::Safe);
    let longest = "锁".repeat(64);
    database.assert_answer(&with_names(&longest, &longest), Answer::Safe);
    assert!(database.message(&with_names(&"a".repeat(65), "b")).contains("64 characters"));
}

#[test]
fn mariadb_gives_locks_names_of_its_own() {
    let database = Database::mariadb();
    leaves_the_applications_lock_alone(&database);
    database.assert_answer(&with_names("job", "JOB"), Answer::Broken);
    let [one, other] = ["x", "y"].map(|last| "a".repeat(191) + last);
    database.assert_answer(&with_names(&one, &other), Answer::Broken);
    assert!(database.message(&with_names(&"a".repeat(193), "b")).contains("too long"));
}

/// A and B each lock the name in their request.
fn with_names(one: &str, other: &str) -> String {
    let workers = format!("-- worker A: name = '{one}'\n-- worker B: name = '{other}'");
    default("lock-in-use.mysql.holds").replace("'job'", ":name").replace("-- worker A, B", &workers)
}

fn leaves_the_applications_lock_alone(database: &Database) {
    let mut application = database.0.connect(None).expect("it runs");
    let taken = application.run(&["SELECT GET_LOCK('job', 0)".to_owned()]).expect("it runs");
    assert_eq!(taken[0].rows, [[Value::Integer(1)]]);

    let text = default("lock-in-use.mysql.holds");
    let own = "SELECT 1 FROM dual WHERE IS_USED_LOCK('job') = CONNECTION_ID() AND NOT IS_FREE_LOCK('job');";
    let routine =
        "CREATE PROCEDURE release_lock(name varchar(9)) DO RELEASE_LOCK(name);\n-- no lock";
    for holding in [
        text.clone(),
        text.replace(TAKE, "SELECT 1 FROM dual WHERE `get_lock` (CONCAT('j', 'ob'), 10);"),
        text.replace(RELEASE, &format!("{own}\n-- never forget this\n{RELEASE}")),
        text.replace("-- no lock", routine).replace(RELEASE, "CALL release_lock('job');"),
    ] {
        database.assert_answer(&holding, Answer::Safe);
    }
    for keeping in [
        text.replace(RELEASE, ""),
        text.replace(RELEASE, "SELECT RELEASE_LOCK('jobs');"),
        text.replace(TAKE, &TAKE.repeat(2)),
    ] {
        database.assert_doubt(&keeping, "never-released");
    }

    let prepared =
        text.replace(TAKE, "PREPARE take FROM 'DO GET_LOCK(\\'job\\', 10)'; EXECUTE take;");
    assert!(database.message(&prepared).contains("your application's real lock"));

    let ignoring = text.replace(TAKE, "SELECT GET_LOCK('job', 1);");
    let example = database.report(&ignoring).example.expect("it's broken");
    let events = example.events.iter().map(|event| wording::event(&event.kind, Lang::En));
    let events = events.collect::<Vec<_>>().join("\n");
    assert!(events.contains("GET_LOCK('job', 1)") && !events.contains("IS_FREE_LOCK"), "{events}");
}
