//! The scripts to run, each with the checker's report.

use fencelab_sql::{Database, Exercise, Report, Role, Script, Settings, Sqlite, Statement, check};
use serde::Deserialize;
use std::{fs, sync::LazyLock};

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/cases/sql");
const LEVELS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../lessons/levels");

pub struct Case {
    pub text: String,
    pub exercise: Exercise,
    /// The exercise's script.
    pub own: Prepared,
    /// What is judged. It may be the same.
    pub answer: Prepared,
    pub report: Report,
}

/// A script for clients that print no names of columns.
pub struct Prepared {
    pub migration: Vec<Statement>,
    /// Each with the columns that it returns.
    pub statements: Vec<(Statement, Vec<String>)>,
}

impl Case {
    pub fn new(exercise: &str, answer: Option<&str>, faults: u8) -> Self {
        let text = answer.unwrap_or(exercise).to_owned();
        let script = Script::parse(&text).expect(&text);
        let exercise = Exercise::parse(exercise).expect(exercise);
        let settings = Settings { faults, ..Settings::default() };
        let report =
            check(&mut Sqlite::new().expect("it opens"), &exercise, Some(&script), settings)
                .expect(&text);
        Self {
            own: prepared(&exercise, &exercise.script),
            answer: prepared(&exercise, &script),
            text,
            exercise,
            report,
        }
    }
}

fn prepared(exercise: &Exercise, script: &Script) -> Prepared {
    let mut sqlite = Sqlite::new().expect("it opens");
    for statement in exercise.setup.iter().chain(&script.migration) {
        sqlite.run(&statement.for_sqlite(), &[]).expect("it was checked");
    }
    let with_columns = |statement: &Statement| {
        let description = (statement.role == Role::Rows)
            .then(|| sqlite.describe(&statement.for_sqlite()).expect("it was checked"));
        (statement.clone(), description.map(|description| description.columns).unwrap_or_default())
    };
    Prepared {
        migration: script.migration.clone(),
        statements: script.statements.iter().map(with_columns).collect(),
    }
}

/// The labelled cases, the challenges, and answers that nobody has labelled.
pub fn all() -> &'static [Case] {
    static ALL: LazyLock<Vec<Case>> =
        LazyLock::new(|| labelled().into_iter().chain(challenges()).chain(withdrawals()).collect());
    &ALL
}

fn read(name: &str) -> String {
    fs::read_to_string(format!("{FOLDER}/{name}")).expect(name)
}

fn labelled() -> Vec<Case> {
    let files = fs::read_dir(FOLDER).expect("there are cases");
    let mut names: Vec<_> =
        files.map(|file| file.expect("it's listed").file_name().display().to_string()).collect();
    names.sort();
    let case = |name: &String| {
        let text = read(name);
        let header = |start| text.lines().find_map(|line| line.strip_prefix(start));
        let faults =
            header("-- flags: --faults ").map_or(0, |count| count.parse().expect("it's a number"));
        match header("-- fixes: ") {
            Some(exercise) => Case::new(&read(exercise), Some(&text), faults),
            None => Case::new(&text, None, faults),
        }
    };
    names.iter().map(case).collect()
}

#[derive(Deserialize)]
struct Challenge {
    sql: String,
    #[serde(default)]
    faults: Vec<String>,
    fixes: Vec<Fix>,
}

#[derive(Deserialize)]
struct Fix {
    script: String,
}

/// The script and the fixes of each challenge.
fn challenges() -> Vec<Case> {
    let files = fs::read_dir(LEVELS).expect("there are levels");
    let mut files: Vec<_> = files.map(|file| file.expect("it's listed").path()).collect();
    files.retain(|file| {
        file.file_name().is_some_and(|name| name.to_string_lossy().contains("-sql-"))
    });
    files.sort();
    assert!(files.len() >= 6, "{} challenges: are they still found?", files.len());
    let mut all = Vec::new();
    for file in files {
        let text = fs::read_to_string(file).expect("it's listed");
        let Challenge { sql, faults, fixes } = toml::from_str(&text).expect("it's a challenge");
        let faults = u8::from(!faults.is_empty());
        all.push(Case::new(&sql, None, faults));
        all.extend(fixes.iter().map(|fix| Case::new(&sql, Some(&fix.script), faults)));
    }
    all
}

/// Each way to combine a raise, a transaction, `FOR UPDATE` and a condition.
fn withdrawals() -> Vec<Case> {
    let exercise = read("withdraw.broken.sql");
    let mut all = Vec::new();
    for raise in ["", "UPDATE account SET fence = :token WHERE id = :id AND fence <= :token;"] {
        for (begin, lock, commit) in
            [("", "", ""), ("BEGIN;", "", "COMMIT;"), ("BEGIN;", "FOR UPDATE", "COMMIT;")]
        {
            for condition in ["balance >= :amount", "balance = :balance", "fence <= :token"] {
                let answer = format!(
                    "ALTER TABLE account ADD fence bigint NOT NULL DEFAULT 0;
                     {raise}
                     {begin}
                     SELECT balance FROM account WHERE id = :id AND balance >= :amount {lock};
                     UPDATE account SET balance = :balance - :amount, fence = :token WHERE id = :id AND {condition};
                     {commit}"
                );
                all.push(Case::new(&exercise, Some(&answer), 0));
            }
        }
    }
    all
}
