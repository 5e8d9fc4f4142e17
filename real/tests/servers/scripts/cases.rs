//! The scripts to run, each with the checker's report.

use fencelab_sql::{
    Database, Exercise, Report, Role, Script, Settings, Sqlite, Statement, Values, check,
};
use serde::Deserialize;
use std::{fs, sync::LazyLock};

const CASES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../tests/cases");
const LEVELS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../lessons/levels");

pub struct Case {
    pub text: String,
    /// With the data that breaks it, or else with its first further data.
    pub exercise: Exercise,
    /// The exercise's script.
    pub own: Prepared,
    /// What is judged. It may be the same.
    pub answer: Prepared,
    /// The queries for what matters.
    pub result: Vec<String>,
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
        Self::of(&Exercise::read(exercise), answer.unwrap_or(exercise), faults)
    }

    fn of(exercise: &Exercise, text: &str, faults: u8) -> Self {
        let script = Script::read(text);
        let settings = Settings { faults, ..Settings::default() };
        let report =
            check(&mut Sqlite::new().expect("it opens"), exercise, Some(&script), settings)
                .expect(text);
        let further = report.example.as_ref().map_or(Some(0), |example| example.further_data);
        let exercise = further.and_then(|place| exercise.further.get(place)).unwrap_or(exercise);
        Self {
            text: text.to_owned(),
            exercise: exercise.clone(),
            own: prepared(exercise, &exercise.script),
            answer: prepared(exercise, &script),
            result: result_queries(exercise),
            report,
        }
    }
}

fn migrated(exercise: &Exercise, script: &Script) -> Sqlite {
    let mut sqlite = Sqlite::new().expect("it opens");
    for text in exercise.setup.iter().chain(&script.migration).flat_map(Statement::for_sqlite) {
        sqlite.run(&text, &[]).expect("it was checked");
    }
    sqlite
}

/// Without `-- result`, all columns but those that our cases have for tokens and the clock.
fn result_queries(exercise: &Exercise) -> Vec<String> {
    if !exercise.result.is_empty() {
        return exercise.result.iter().map(|query| query.with_values(&Values::new())).collect();
    }
    let mut sqlite = migrated(exercise, &exercise.script);
    let tables = sqlite.run("SELECT name FROM sqlite_schema WHERE type = 'table'", &[]);
    let mut queries = Vec::new();
    for table in tables.expect("it runs").rows.concat() {
        let table = table.to_string().replace('\'', "");
        let all = sqlite.describe(&format!("SELECT * FROM {table}")).expect("it's there");
        let mut columns = all.columns;
        columns.retain(|column| column != "fence" && column != "update_time");
        queries.push(format!("SELECT {} FROM {table}", columns.join(", ")));
    }
    queries
}

fn prepared(exercise: &Exercise, script: &Script) -> Prepared {
    let mut sqlite = migrated(exercise, script);
    let with_columns = |statement: &Statement| {
        let description = (statement.role == Role::Rows)
            .then(|| sqlite.describe(&statement.for_sqlite()[0]).expect("it was checked"));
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
    fs::read_to_string(format!("{CASES}/sql/{name}")).expect(name)
}

fn sorted_names(folder: &str) -> Vec<String> {
    let files = fs::read_dir(folder).expect("it's a folder");
    let mut names: Vec<_> =
        files.map(|file| file.expect("it's listed").file_name().display().to_string()).collect();
    names.sort();
    names
}

fn labelled() -> Vec<Case> {
    let mut names = sorted_names(&format!("{CASES}/sql"));
    names.retain(|name| !name.contains(".mistake."));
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
    #[serde(default)]
    at_every_step: bool,
    further_data: Vec<String>,
    fixes: Vec<Fix>,
}

#[derive(Deserialize)]
struct Fix {
    script: String,
}

/// The script, the fixes and the labelled answers of each challenge.
fn challenges() -> Vec<Case> {
    let mut files = sorted_names(LEVELS);
    files.retain(|file| file.contains("-sql-"));
    assert!(files.len() >= 6, "{} challenges: are they still found?", files.len());
    let mut all = Vec::new();
    for file in files {
        let text = fs::read_to_string(format!("{LEVELS}/{file}")).expect("it's listed");
        let challenge: Challenge = toml::from_str(&text).expect("it's a challenge");
        let mut exercise = Exercise::read(&challenge.sql);
        exercise.is_judged_at_every_step = challenge.at_every_step;
        for further in &challenge.further_data {
            exercise.add_further_data(further).expect("it's readable");
        }
        let mut scripts = vec![challenge.sql];
        scripts.extend(challenge.fixes.into_iter().map(|fix| fix.script));
        scripts.extend(labelled_answers(file.trim_end_matches("toml")));
        let faults = u8::from(!challenge.faults.is_empty());
        all.extend(scripts.iter().map(|script| Case::of(&exercise, script, faults)));
    }
    all
}

/// Those that pass or fail, for a challenge such as `13-sql-price.`.
fn labelled_answers(challenge: &str) -> Vec<String> {
    let (_, id) = challenge.split_once('-').expect("it has a number");
    let mut names = sorted_names(&format!("{CASES}/challenges"));
    names.retain(|name| name.starts_with(id) && !name.contains(".stopped."));
    let read =
        |name| fs::read_to_string(format!("{CASES}/challenges/{name}")).expect("it's listed");
    names.iter().map(read).collect()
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
