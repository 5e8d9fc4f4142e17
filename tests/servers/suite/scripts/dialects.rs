//! What only a server can run: its own locks, isolation levels, routines and errors.

use super::Database;
use fencelab::{explore::Answer, wording::Lang};
use fencelab_sql::{
    Dialect, EventKind, Exercise, Mistake, Report, Settings,
    server::{NoReport, ServerSettings},
    wording,
};

/// A script below it starts on line 6.
const ACCOUNTS: &str = "-- no lock
CREATE TABLE account (id int PRIMARY KEY, balance int NOT NULL);
INSERT INTO account VALUES (1, 100), (2, 100);
-- worker A: id = 1, other = 2, amount = 70
-- worker B: id = 1, other = 2, amount = 50
";

const WITHDRAWAL: &str = "SELECT balance FROM account WHERE id = :id AND balance >= :amount;
UPDATE account SET balance = :balance - :amount WHERE id = :id;";

impl Database {
    fn withdrawal_between(&self, before: &str, after: &str) -> Report {
        self.report(&format!("{ACCOUNTS}{before}\n{WITHDRAWAL}\n{after}"))
    }

    fn mistake(&self, script: &str) -> Mistake {
        match self.check(&format!("{ACCOUNTS}{script}")) {
            Err(NoReport::Mistake(mistake)) => mistake,
            other => unreachable!("{script}: {other:?}"),
        }
    }
}

#[test]
fn postgresql_runs_what_every_server_has() {
    runs_what_every_server_has(&Database::postgresql());
}

#[test]
fn mysql_runs_what_every_server_has() {
    runs_what_every_server_has(&Database::mysql());
}

#[test]
fn mariadb_runs_what_every_server_has() {
    runs_what_every_server_has(&Database::mariadb());
}

fn runs_what_every_server_has(database: &Database) {
    rejects_a_deadlock_and_tells_who_waits(database);
    tries_faults(database);
    says_when_it_is_cut_short(database);
    places_a_syntax_error(database);
    stays_in_its_database(database);
}

fn rejects_a_deadlock_and_tells_who_waits(database: &Database) {
    let transfer = "UPDATE account SET balance = balance - :amount WHERE id = :id;
        UPDATE account SET balance = balance + :amount WHERE id = :other;";
    let crossed = ACCOUNTS.replace("B: id = 1, other = 2", "B: id = 2, other = 1");
    let report = database.report(&format!("{crossed}BEGIN;\n{transfer}\nCOMMIT;"));
    assert_eq!(report.answer, Answer::Safe);
    assert!(report.rejecting_lines.violation.contains(&8), "{report:?}");
    let says = wording::answer(&report, Lang::En);
    assert!(says.to_lowercase().contains("may refuse line 8 (deadlock"), "{says}");
    let first = wording::summary(&report, Lang::En).points.remove(0).says;
    assert!(first.starts_with("It can deadlock") && first.contains("on line 8"), "{first}");
    let order = report.server.and_then(|run| run.deadlock).expect("it has one").events;
    assert!(order.iter().any(|event| matches!(event.kind, EventKind::Waits { .. })), "{order:?}");
    assert_eq!(
        order.last().map(|event| &event.kind),
        Some(&EventKind::Rejected { rolls_back: true })
    );

    let denying = ServerSettings::new(Settings { denies_deadlock: true, ..Settings::default() });
    for (workers, answer) in [(&*crossed, Answer::Broken), (ACCOUNTS, Answer::Safe)] {
        let text = format!("{workers}BEGIN;\n{transfer}\nCOMMIT;");
        let exercise = Exercise::read_in(Some(database.dialect()), &text);
        assert_eq!(database.run(&exercise, &denying).expect("it runs").answer, answer);
    }

    // The retry repeats the fee.
    let fee = "UPDATE account SET balance = balance - 1 WHERE id = :id;";
    let report = database.report(&format!("{crossed}{fee}\nBEGIN;\n{transfer}\nCOMMIT;"));
    let events = report.example.expect("it's broken").events;
    let wait = events.iter().find_map(|event| match &event.kind {
        EventKind::Waits { holders, .. } => Some((&event.worker, holders)),
        _ => None,
    });
    let (waiter, holders) = wait.expect("somebody waits");
    assert_eq!(holders, &[if waiter == "A" { "B" } else { "A" }]);
}

fn tries_faults(database: &Database) {
    let text = format!("{ACCOUNTS}UPDATE account SET balance = balance - :amount WHERE id = :id;");
    assert_eq!(database.report(&text).answer, Answer::Safe);
    let exercise = Exercise::read_in(Some(database.dialect()), &text);
    for (kind, event) in [("crash", EventKind::Crashed), ("reply-lost", EventKind::AnswerLost)] {
        let faults = Settings::default().with_one_fault(&[kind.to_owned()]).expect("it's a kind");
        let report = database.run(&exercise, &ServerSettings::new(faults)).expect(kind);
        let events = report.example.expect(kind).events;
        assert!(events.iter().any(|own| own.kind == event), "{events:?}");
    }
}

fn says_when_it_is_cut_short(database: &Database) {
    let text = format!("{ACCOUNTS}{WITHDRAWAL}");
    let exercise = Exercise::read_in(Some(database.dialect()), &text);
    let settings = ServerSettings::new(Settings { states_max: 2, ..Settings::default() });
    let report = database.run(&exercise, &settings).expect("it runs");
    assert_eq!((report.answer, report.states), (Answer::Stopped, 2));
}

fn places_a_syntax_error(database: &Database) {
    let mistake = database.mistake("UPDATE account\nSET balance = 0\nWHER id = :id;");
    assert_eq!(mistake.line, 8);
    assert!(mistake.message(Lang::En).contains("WHER"), "{mistake:?}");

    let mistake = database.mistake("UPDATE account SET balance = ? WHERE id = ?;");
    let help = mistake.help(Lang::En);
    assert!(help.contains("SET balance = :balance WHERE id = :id"), "{help}");
}

fn stays_in_its_database(database: &Database) {
    let mut scripts = vec!["DROP DATABASE bank;", "GRANT ALL ON account TO app;"];
    if database.dialect() == Dialect::Mysql {
        scripts.extend(["USE bank;", "DELETE FROM bank.account WHERE id = 0;"]);
    }
    for script in scripts {
        let message = database.mistake(&format!("{script}\n{WITHDRAWAL}")).message(Lang::En);
        assert!(message.contains("database"), "{script}: {message}");
    }
}

#[test]
fn postgresql_runs_its_isolation_levels_and_locks() {
    let database = Database::postgresql();
    for (before, after, answer, level) in [
        ("BEGIN;", "COMMIT;", Answer::Broken, "READ COMMITTED"),
        ("BEGIN ISOLATION LEVEL SERIALIZABLE;", "COMMIT;", Answer::Safe, "SERIALIZABLE"),
        (
            "BEGIN; SET TRANSACTION ISOLATION LEVEL SERIALIZABLE;",
            "COMMIT;",
            Answer::Safe,
            "SERIALIZABLE",
        ),
        (
            "SET TRANSACTION ISOLATION LEVEL SERIALIZABLE; BEGIN;",
            "COMMIT;",
            Answer::Broken,
            "READ COMMITTED",
        ),
        ("BEGIN; LOCK TABLE account;", "COMMIT;", Answer::Safe, "READ COMMITTED"),
        ("BEGIN; SELECT pg_advisory_xact_lock(:id);", "COMMIT;", Answer::Safe, "READ COMMITTED"),
        ("SELECT pg_advisory_xact_lock(:id);", "", Answer::Broken, "READ COMMITTED"),
        (
            "SELECT pg_advisory_lock(:id);",
            "SELECT pg_advisory_unlock(:id);",
            Answer::Safe,
            "READ COMMITTED",
        ),
    ] {
        let report = database.withdrawal_between(before, after);
        let says = wording::answer(&report, Lang::En);
        assert_eq!(report.answer, answer, "{before}: {says}");
        let points = wording::summary(&report, Lang::En).points;
        let whole: String = points.into_iter().map(|point| point.says).collect::<String>() + &says;
        assert!(whole.contains("PostgreSQL 1") && whole.contains(level), "{whole}");
    }
}

#[test]
fn mysql_runs_its_isolation_levels_and_locks() {
    runs_innodb_locks(&Database::mysql());
}

#[test]
fn mariadb_runs_its_isolation_levels_and_locks() {
    runs_innodb_locks(&Database::mariadb());
}

fn runs_innodb_locks(database: &Database) {
    for (before, after, answer) in [
        ("BEGIN;", "COMMIT;", Answer::Broken),
        ("SET TRANSACTION ISOLATION LEVEL SERIALIZABLE; BEGIN;", "COMMIT;", Answer::Safe),
        ("LOCK TABLES account WRITE;", "UNLOCK TABLES;", Answer::Safe),
        (
            "SELECT 1 FROM dual WHERE GET_LOCK(DATABASE(), 60);",
            "DO RELEASE_ALL_LOCKS();",
            Answer::Safe,
        ),
        ("SELECT GET_LOCK(DATABASE(), 60);", "SELECT RELEASE_LOCK(DATABASE());", Answer::Broken),
        ("SELECT GET_LOCK(DATABASE(), 0);", "SELECT RELEASE_LOCK(DATABASE());", Answer::Broken),
    ] {
        let report = database.withdrawal_between(before, after);
        assert_eq!(report.answer, answer, "{before}: {}", wording::answer(&report, Lang::En));
    }
}

/// Without the trigger, A's late write lands.
fn is_fenced_by(database: &Database, trigger: &str) {
    let file = |trigger: &str| {
        format!(
            "CREATE TABLE product (id int PRIMARY KEY, price int, fence bigint NOT NULL);
             INSERT INTO product VALUES (7, 100, 0);\n{trigger}
             -- worker A: price = 90
             -- worker B: price = 95
             UPDATE product SET price = :price, fence = :token WHERE id = 7;"
        )
    };
    assert_eq!(database.report(&file("")).answer, Answer::Broken);
    assert_eq!(database.report(&file(trigger)).answer, Answer::Safe);
}

#[test]
fn postgresql_runs_a_trigger() {
    let trigger = "CREATE FUNCTION fenced() RETURNS trigger AS $$ BEGIN
            IF NEW.fence < OLD.fence THEN RAISE 'stale token'; END IF;
            RETURN NEW;
        END $$ LANGUAGE plpgsql;
        CREATE TRIGGER fenced BEFORE UPDATE ON product FOR EACH ROW EXECUTE FUNCTION fenced();";
    is_fenced_by(&Database::postgresql(), trigger);
}

#[test]
fn mysql_runs_a_trigger() {
    let trigger = "DELIMITER //
        CREATE TRIGGER fenced BEFORE UPDATE ON product FOR EACH ROW BEGIN
            IF NEW.fence < OLD.fence THEN SIGNAL SQLSTATE '45000'; END IF;
        END //
        DELIMITER ;";
    is_fenced_by(&Database::mysql(), trigger);
}

#[test]
fn postgresql_gives_the_answers_in_the_manual() {
    let queue = manual_block("On a server", "sql", 0);
    let fixed_queue =
        queue.replace("SELECT id FROM", "BEGIN; SELECT id FROM").replace(":id;", ":id; COMMIT;");
    let lease = manual_block("A lease in a table", "sql", 0);
    let write = lease.lines().find(|line| line.starts_with("UPDATE product")).expect("it writes");
    let fenced_lease = lease.replace(write, manual_block("A lease in a table", "sql", 1));
    let mail = manual_block("Modelling your own queue", "sql", 0);
    let database = Database::postgresql();
    for (script, section, place) in [
        (mail, "Modelling your own queue", 0),
        (queue, "On a server", 0),
        (&fixed_queue, "On a server", 1),
        (lease, "A lease in a table", 0),
        (&fenced_lease, "A lease in a table", 1),
        (
            manual_block("Workers with different statements", "sql", 0),
            "Workers with different statements",
            0,
        ),
    ] {
        let report = database.report(script);
        let server = &report.server.as_ref().expect("a server has run it").name;
        let wording::Summary { verdict, points } = wording::summary(&report, Lang::En);
        let lines: Vec<_> =
            [verdict].into_iter().chain(points.into_iter().map(|point| point.says)).collect();
        let says = lines.join("\n- ").replace(server, "PostgreSQL 15.18");
        assert!(says.starts_with(manual_block(section, "text", place)), "{says}");
    }
}

#[test]
fn postgresql_holds_the_manuals_queue_with_faults_once_the_receiver_has_a_key() {
    let script = manual_block("Modelling your own queue", "sql", 0);
    let fixed = script.replace("sent (mail int)", "sent (mail int PRIMARY KEY)");
    let exercise = Exercise::read_in(Some(Dialect::Postgresql), &fixed);
    let faults = Settings { faults: 1, ..Settings::default() };
    let report =
        Database::postgresql().run(&exercise, &ServerSettings::new(faults)).expect("it runs");
    assert_eq!(report.answer, Answer::Safe, "{}", wording::answer(&report, Lang::En));
}

/// A block of code in docs/sql.md, counted from the heading of its section.
fn manual_block(section: &str, language: &str, place: usize) -> &'static str {
    let manual = include_str!("../../../../docs/sql.md");
    let (_, rest) = manual.split_once(&format!("## {section}")).expect(section);
    let block = rest.split(&format!("```{language}\n")).nth(place + 1).expect(language);
    block.split("\n```").next().unwrap_or_default()
}

#[test]
fn postgresql_says_that_only_the_first_row_gave_values() {
    let script = "SELECT id AS first FROM account ORDER BY id;
        UPDATE account SET balance = balance - :amount WHERE id = :first;";
    let report = Database::postgresql().report(&format!("{ACCOUNTS}{script}"));
    let says = wording::answer(&report, Lang::En);
    assert!(says.contains("Line 6 has returned several rows"), "{says}");
}

#[test]
fn postgresql_reads_what_pg_dump_writes() {
    let dump = "\\restrict abc\nSELECT pg_catalog.set_config('search_path', '', false);\n";
    let text = format!("{dump}\\unrestrict abc\n{ACCOUNTS}{WITHDRAWAL}");
    let database = Database::postgresql();
    assert_eq!(database.report(&text).answer, Answer::Broken);
    assert!(database.mistake("COPY account FROM stdin;").help(Lang::En).contains("--inserts"));
}

#[test]
fn postgresql_names_a_comment_that_is_almost_ours() {
    for (written, meant) in [("never!", "never"), ("No-Locks", "no lock"), ("results", "result")] {
        let mistake =
            Database::postgresql().mistake(&format!("{WITHDRAWAL}\n-- {written}\nSELECT 1;"));
        assert_eq!(mistake.message(Lang::En), format!("this comment is almost `-- {meant}`"));
    }
}

#[test]
fn postgresql_blames_no_comment_that_the_script_lacks() {
    let script = "SELECT balance FROM account WHERE id = :id;
        UPDATE account SET balance = :balance - :amount WHERE id = :id AND balance = :balance;";
    let exercise = Exercise::read_in(Some(Dialect::Postgresql), &format!("{ACCOUNTS}{script}"));
    let lost = Settings::default().with_one_fault(&["reply-lost".to_owned()]).expect("it's a kind");
    let report =
        Database::postgresql().run(&exercise, &ServerSettings::new(lost)).expect("it runs");
    let note = wording::note(report.example.as_ref().expect("it's broken"), Lang::En);
    let says = wording::answer(&report, Lang::En) + &note.unwrap_or_default();
    assert!(!says.contains("0 rows is fine"), "{says}");
}
