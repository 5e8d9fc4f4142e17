//! The scripts to run, each with SQLite's report.

use fencelab_sql::{Dialect, Exercise, Report, Settings, Sqlite, check, setup_and_script};
use serde::Deserialize;
use std::{fs, sync::LazyLock};

const CASES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../cases");
const LEVELS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../lessons/levels");

const ONLY_POSTGRESQL: [&str; 2] = ["ON CONFLICT", "RETURNING"];
const ONLY_MYSQL: [&str; 8] =
    ["ENGINE=", "UNIQUE KEY", "INSERT IGNORE", "IFNULL", "IF(", "MODIFY", "REPLACE INTO", "\n# "];

pub struct Case {
    file: String,
    pub report: Report,
}

impl Case {
    /// An answer takes the place of the file's script, since a server judges a script by itself.
    pub fn new(file: &str, answer: Option<&str>, faults: u8) -> Self {
        let file = answer.map_or_else(|| file.to_owned(), |answer| with_script(file, answer));
        Self::with_settings(file, Settings { faults, ..Settings::default() })
    }

    pub fn with_settings(file: String, settings: Settings) -> Self {
        let mut sqlite = Sqlite::new().expect("it opens");
        let report = check(&mut sqlite, &Exercise::read(&file), None, settings).expect(&file);
        Self { file, report }
    }

    pub fn exercise(&self, dialect: Option<Dialect>) -> Exercise {
        Exercise::read_in(dialect, &self.file)
    }

    /// What to try by hand.
    pub fn text(&self) -> String {
        format!("-- flags: --faults {}\n{}", self.report.settings.faults, self.file)
    }

    pub fn runs_on(&self, dialect: Dialect) -> bool {
        let foreign: &[&str] = match dialect {
            Dialect::Postgresql => &ONLY_MYSQL,
            Dialect::Mysql => &ONLY_POSTGRESQL,
        };
        !foreign.iter().any(|words| self.file.contains(words))
    }
}

fn with_script(file: &str, answer: &str) -> String {
    let [_, script] = setup_and_script(file).expect(file);
    let answer = setup_and_script(answer).map_or(answer.to_owned(), |[_, script]| script);
    let (before, after) = file.rsplit_once(&script).expect("it's a part of the file");
    format!("{before}{answer}\n{after}")
}

/// The labelled cases, and the challenges with their answers.
pub fn labelled() -> &'static [Case] {
    static ALL: LazyLock<Vec<Case>> =
        LazyLock::new(|| scripts().into_iter().chain(challenges()).collect());
    &ALL
}

/// The names and texts of the scripts that need a server.
pub fn for_servers() -> Vec<(String, String)> {
    let mut mixed =
        [files(&format!("{CASES}/timeouts")), files(&format!("{CASES}/claims"))].concat();
    // The others are about their first point, and have a test of their own.
    mixed.retain(|(name, _)| {
        [".broken.", ".holds.", ".refused."].iter().any(|label| name.contains(label))
    });
    [files(&format!("{CASES}/servers")), files(&format!("{CASES}/leases")), mixed].concat()
}

/// A script of the folder `timeouts`.
pub fn timeout(name: &str) -> String {
    fs::read_to_string(format!("{CASES}/timeouts/{name}.sql")).expect(name)
}

/// A script of the folder `claims`.
pub fn claim(name: &str) -> String {
    fs::read_to_string(format!("{CASES}/claims/{name}.sql")).expect(name)
}

/// A script of the folder `defaults`.
pub fn default(name: &str) -> String {
    fs::read_to_string(format!("{CASES}/defaults/{name}.sql")).expect(name)
}

/// A script of the folder `passes`.
pub fn pass(name: &str) -> String {
    fs::read_to_string(format!("{CASES}/passes/{name}.sql")).expect(name)
}

/// Sorted by their names.
fn files(folder: &str) -> Vec<(String, String)> {
    let mut all = Vec::new();
    for file in fs::read_dir(folder).expect("it's a folder") {
        let file = file.expect("it's listed");
        if file.path().is_file() {
            let text = fs::read_to_string(file.path()).expect("it's text");
            all.push((file.file_name().display().to_string(), text));
        }
    }
    all.sort();
    all
}

fn header<'t>(text: &'t str, start: &str) -> Option<&'t str> {
    text.lines().find_map(|line| line.strip_prefix(start))
}

fn scripts() -> Vec<Case> {
    let mut all = Vec::new();
    for (name, text) in files(&format!("{CASES}/sql")) {
        if name.contains(".mistake.") {
            continue;
        }
        let faults = header(&text, "-- flags: --faults ").unwrap_or("0");
        let faults = faults.parse().expect("it's a number");
        all.push(match header(&text, "-- fixes: ") {
            Some(name) => {
                let file = fs::read_to_string(format!("{CASES}/sql/{name}")).expect(name);
                Case::new(&file, Some(&text), faults)
            }
            None => Case::new(&text, None, faults),
        });
    }
    all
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

/// The script, the fixes and the labelled answers of each challenge.
fn challenges() -> Vec<Case> {
    let mut levels = files(LEVELS);
    levels.retain(|(name, _)| name.contains("-sql-"));
    assert!(levels.len() >= 6, "{} challenges: are they still found?", levels.len());
    let mut all = Vec::new();
    for (name, text) in levels {
        let challenge: Challenge = toml::from_str(&text).expect("it's a challenge");
        let faults = u8::from(!challenge.faults.is_empty());
        all.push(Case::new(&challenge.sql, None, faults));
        let fixes = challenge.fixes.into_iter().map(|fix| fix.script);
        for answer in fixes.chain(labelled_answers(name.trim_end_matches("toml"))) {
            all.push(Case::new(&challenge.sql, Some(&answer), faults));
        }
    }
    all
}

/// Those that pass or fail, for a challenge such as `13-sql-price.`.
fn labelled_answers(challenge: &str) -> Vec<String> {
    let (_, id) = challenge.split_once('-').expect("it has a number");
    let mut answers = files(&format!("{CASES}/challenges"));
    answers.retain(|(name, _)| name.starts_with(id) && !name.contains(".stopped."));
    answers.into_iter().map(|(_, text)| text).collect()
}
