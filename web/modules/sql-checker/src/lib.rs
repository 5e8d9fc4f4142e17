//! Checks SQL scripts in a browser. SQLite is another module, which `web/loader/sql/sqlite.ts` drives.

#![cfg(target_arch = "wasm32")]

mod database;

use database::{Browser, Sqlite};
use fencelab::wording::Lang;
use fencelab_sql::{Exercise, Limit, Mistake, Report, Script, Settings, json, with_plain_signs};
use serde::Deserialize;
use wasm_bindgen::prelude::*;

/// What `sqlite.ts` has to enforce.
#[wasm_bindgen]
pub struct Limits {
    /// For one statement.
    #[wasm_bindgen(js_name = statementInstructions)]
    pub statement_instructions: u32,
    /// For one check.
    #[wasm_bindgen(js_name = allInstructions)]
    pub all_instructions: u32,
    /// For one statement.
    pub milliseconds: u32,
    /// Of one query.
    pub rows: usize,
    /// Of a value or a row.
    #[wasm_bindgen(js_name = valueBytes)]
    pub value_bytes: i32,
}

/// The same limits as the command has.
#[wasm_bindgen]
#[must_use]
pub fn limits() -> Limits {
    Limits {
        statement_instructions: Limit::STATEMENT_INSTRUCTIONS,
        all_instructions: Limit::ALL_INSTRUCTIONS,
        milliseconds: Limit::STATEMENT_MILLISECONDS,
        rows: Limit::ROWS,
        value_bytes: Limit::VALUE_BYTES,
    }
}

/// `Question` of `web/loader/sql/sql-worker.ts`.
#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Question {
    exercise: String,
    #[serde(default)]
    further_data: Vec<String>,
    #[serde(default)]
    at_every_step: bool,
    #[serde(default)]
    accepted_doubts: Vec<String>,
    answer: Option<String>,
    faults: Vec<String>,
    short_pauses: bool,
    lang: String,
}

/// Answers a question on an empty database. Returns the JSON of `explore --json`.
///
/// # Errors
/// If that's no question.
#[wasm_bindgen]
pub fn check(sqlite: Sqlite, question: JsValue) -> Result<String, JsError> {
    let question: Question = serde_wasm_bindgen::from_value(question)?;
    let lang = question.lang.parse().unwrap_or(Lang::En);
    let settings = Settings { short_pauses: question.short_pauses, ..Settings::default() };
    let settings = settings.with_one_fault(&question.faults);
    let settings = settings.ok_or_else(|| JsError::new("unknown kind of fault"))?;
    Ok(match report(sqlite, &question, settings) {
        Ok(report) => json::report(&report, lang),
        Err(mistake) => json::unreadable(&mistake, lang),
    })
}

fn report(sqlite: Sqlite, question: &Question, settings: Settings) -> Result<Report, Mistake> {
    let mut exercise = Exercise::read(&question.exercise);
    exercise.is_judged_at_every_step = question.at_every_step;
    exercise.accept_doubts(&question.accepted_doubts);
    for text in &question.further_data {
        exercise.add_further_data(text)?;
    }
    let answer = question.answer.as_deref().map(Script::read);
    fencelab_sql::check(&mut Browser(sqlite), &exercise, answer.as_ref(), settings)
}

/// A script as it can be copied to a server. One that can't be read stays as it is.
#[wasm_bindgen]
#[must_use]
pub fn runnable(script: String) -> String {
    with_plain_signs(&script).unwrap_or(script)
}
