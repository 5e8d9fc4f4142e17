//! Puts the SQL checker's verdicts to the test, with the engine behind `--on`.

mod cases;
mod claims;
mod defaults;
mod dialects;
mod figures;
mod fixes;
mod generator;
mod inside;
mod job_table;
mod leases;
mod passes;
mod stalls;
mod timeouts;
mod values;

use crate::{MARIADB, MYSQL, POSTGRESQL};
use cases::Case;
use fencelab::{explore::Answer, wording::Lang};
use fencelab_sql::{
    Dialect, Exercise, Report, Settings,
    server::{self, Connector, NoReport, ServerSettings},
    wording,
};
use std::{
    env,
    sync::{Arc, LazyLock},
};

/// How many generated scripts that we call safe run on each server, unless `FENCELAB_SCRIPTS` says.
const SAFE_SCRIPTS: usize = 30;

/// A search ends at the first order that goes wrong, so a broken script can afford more.
const PAUSES_TO_BREAK: u8 = 6;

/// A safe script needs every order, and three workers have thousands with two pauses.
const PAUSES_OF_MANY_WORKERS: u8 = 1;

struct Database(Arc<dyn Connector>);

impl Database {
    fn at(url: &str) -> Self {
        Self(fencelab_sql_drivers::connector(url, &|_| None).expect("it's an address"))
    }

    fn postgresql() -> Self {
        Self::at(&format!("postgresql://postgres@127.0.0.1:{}", POSTGRESQL.port()))
    }

    fn mysql() -> Self {
        Self::at(&format!("mysql://root@127.0.0.1:{}", MYSQL.port()))
    }

    fn mariadb() -> Self {
        Self::at(&format!("mysql://root@127.0.0.1:{}", MARIADB.port()))
    }

    fn dialect(&self) -> Dialect {
        self.0.dialect()
    }

    fn run(&self, exercise: &Exercise, settings: &ServerSettings) -> Result<Report, NoReport> {
        let outcome = server::check(&self.0, exercise, settings, &mut |_| {});
        assert_eq!(outcome.left_behind, None);
        outcome.report
    }

    /// As the command does without flags.
    fn check(&self, text: &str) -> Result<Report, NoReport> {
        let exercise = Exercise::read_in(Some(self.dialect()), text);
        self.run(&exercise, &ServerSettings::new(Settings::default()))
    }

    fn report(&self, text: &str) -> Report {
        self.check(text).expect(text)
    }

    /// The answer, in English.
    fn says(&self, text: &str) -> String {
        wording::answer(&self.report(text), Lang::En)
    }

    #[track_caller]
    fn assert_answer(&self, text: &str, expected: Answer) {
        let report = self.report(text);
        assert_eq!(report.answer, expected, "{text}\n{}", wording::answer(&report, Lang::En));
    }

    /// What the server says, if that isn't SQLite's answer.
    fn disagreement(&self, case: &Case) -> Option<String> {
        let expected = &case.report;
        let exercise = case.exercise(Some(self.dialect()));
        let mut settings = ServerSettings::new(expected.settings);
        if expected.answer == Answer::Broken {
            settings.pauses = PAUSES_TO_BREAK;
        } else if exercise.workers.len() > 2 {
            settings.pauses = PAUSES_OF_MANY_WORKERS;
        }
        let told = match self.run(&exercise, &settings) {
            Ok(report) if report.answer == expected.answer => return None,
            Ok(report) => wording::answer(&report, Lang::En),
            Err(why) => format!("{why:?}"),
        };
        let claim = wording::answer(expected, Lang::En);
        Some(format!("{}\nSQLite: {claim}\nThe server: {told}\n", case.text()))
    }

    /// Fails with each case that the server answers otherwise.
    fn assert_agrees<'c>(&self, cases: impl Iterator<Item = &'c Case>) {
        let cases: Vec<_> = cases.filter(|case| case.runs_on(self.dialect())).collect();
        assert!(!cases.is_empty());
        let wrong: Vec<_> = cases.iter().filter_map(|case| self.disagreement(case)).collect();
        assert!(wrong.is_empty(), "{} of {}:\n{}", wrong.len(), cases.len(), wrong.join("\n"));
    }
}

fn has_verdict(case: &&Case) -> bool {
    [Answer::Safe, Answer::Broken].contains(&case.report.answer)
}

#[test]
fn postgresql_agrees_on_labelled_scripts() {
    Database::postgresql().assert_agrees(cases::labelled().iter().filter(has_verdict));
}

#[test]
fn mysql_agrees_on_labelled_scripts() {
    Database::mysql().assert_agrees(cases::labelled().iter().filter(has_verdict));
}

#[test]
fn postgresql_breaks_no_generated_script_that_we_call_safe() {
    breaks_no_safe_script(&Database::postgresql());
}

#[test]
fn mysql_breaks_no_generated_script_that_we_call_safe() {
    breaks_no_safe_script(&Database::mysql());
}

fn safe_script_count() -> usize {
    env::var("FENCELAB_SCRIPTS")
        .map_or(SAFE_SCRIPTS, |count| count.parse().expect("FENCELAB_SCRIPTS is a number"))
}

/// The first generated scripts that we call safe, and enough of them for each dialect.
fn generate_safe_cases() -> Vec<Case> {
    let mut missing = [Dialect::Postgresql, Dialect::Mysql].map(|it| (it, safe_script_count()));
    let cases = generator::scripts().map(|script| Case::new(&script.text, None, script.faults));
    let mut safe = Vec::new();
    for case in cases.filter(|case| case.report.answer == Answer::Safe) {
        for (dialect, count) in &mut missing {
            *count = count.saturating_sub(case.runs_on(*dialect).into());
        }
        safe.push(case);
        if missing.iter().all(|(_, count)| *count == 0) {
            break;
        }
    }
    safe
}

fn breaks_no_safe_script(database: &Database) {
    static SAFE_CASES: LazyLock<Vec<Case>> = LazyLock::new(generate_safe_cases);
    let runnable = SAFE_CASES.iter().filter(|case| case.runs_on(database.dialect()));
    let safe: Vec<_> = runnable.take(safe_script_count()).collect();
    assert_eq!(safe.len(), safe_script_count());
    assert!(safe.iter().any(|case| case.report.time.is_some()), "no script reads the clock");
    database.assert_agrees(safe.into_iter());
}

#[test]
fn postgresql_gives_the_labels_of_scripts_for_servers() {
    gives_labels(&Database::postgresql(), "postgresql");
}

#[test]
fn mysql_gives_the_labels_of_scripts_for_servers() {
    gives_labels(&Database::mysql(), "mysql");
}

#[test]
fn mariadb_gives_the_labels_of_scripts_for_servers() {
    gives_labels(&Database::mariadb(), "mariadb");
}

fn gives_labels(database: &Database, server: &str) {
    let mut scripts = cases::for_servers();
    scripts.retain(|(name, text)| match name.split('.').collect::<Vec<_>>()[..] {
        // MariaDB also runs those of MySQL about leases.
        [_, "mysql", _, _] if server == "mariadb" => text.contains("NOW()"),
        [_, own, _, _] => own == server,
        _ => server == "postgresql" || !text.contains("RETURNING"),
    });
    assert!(scripts.len() >= 3);
    for (name, text) in scripts {
        let report = database.check(&text).expect(&name);
        let expected: &[Answer] = match name.rsplit('.').nth(1) {
            Some("holds" | "safe") => &[Answer::Safe],
            Some("refused") => &[Answer::Broken, Answer::NothingToBreak],
            _ => &[Answer::Broken],
        };
        assert!(
            expected.contains(&report.answer),
            "{name}: {}",
            wording::answer(&report, Lang::En)
        );
    }
}
