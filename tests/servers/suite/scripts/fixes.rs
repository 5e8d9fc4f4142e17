//! Runs the SQL of the claims' fixes on real servers: each has to hold, and to fail without its fix.

use super::{Database, cases::Case};
use crate::pages;
use fencelab::explore::Answer;
use fencelab_sql::Settings;
use std::{collections::BTreeSet, path::Path};
use toml::Value;

#[test]
fn postgresql_agrees_with_each_fix() {
    assert_agrees(&Database::postgresql());
}

#[test]
fn mysql_agrees_with_each_fix() {
    assert_agrees(&Database::mysql());
}

/// A proof's file below `lessons/`.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
struct FixScript {
    file: String,
    holds: bool,
    faults: Vec<String>,
}

fn assert_agrees(server: &Database) {
    let scripts = scripts();
    assert!(scripts.len() >= 30, "are they still found?");
    for FixScript { file, holds, faults } in scripts {
        let settings = Settings::default().with_one_fault(&faults).expect(&file);
        let case = Case::with_settings(pages::text(&file), settings);
        assert!(case.runs_on(server.dialect()), "{file}");
        assert_eq!(case.report.answer, if holds { Answer::Safe } else { Answer::Broken }, "{file}");
        assert_eq!(server.disagreement(&case), None, "{file}");
    }
}

fn scripts() -> BTreeSet<FixScript> {
    let mut scripts = BTreeSet::new();
    for folder in pages::all("").iter().filter_map(|page| page.strip_suffix("en.md")) {
        let files = pages::settings(folder);
        let quizzes = files.iter().flat_map(|file| list(file.get("quiz")));
        let questions = quizzes.flat_map(|quiz| list(quiz.get("items")));
        for claim in questions {
            let Some(fix) = claim.get("fix") else { continue };
            let faults = list(claim.get("faults")).iter().chain(list(fix.get("faults")));
            let faults: Vec<_> = faults.filter_map(Value::as_str).map(str::to_owned).collect();

            let without = fix.get("without").unwrap_or(&claim["proof"]);
            for (name, holds) in [(&fix["proof"], true), (without, false)] {
                let name = name.as_str().expect(folder);
                let file = name
                    .strip_prefix("/lessons/")
                    .map_or_else(|| format!("{folder}{name}"), str::to_owned);
                if Path::new(&file).extension().is_some_and(|end| end == "sql") {
                    scripts.insert(FixScript { file, holds, faults: faults.clone() });
                }
            }
        }
    }
    scripts
}

fn list(value: Option<&Value>) -> &[Value] {
    value.and_then(Value::as_array).map_or(&[], Vec::as_slice)
}
