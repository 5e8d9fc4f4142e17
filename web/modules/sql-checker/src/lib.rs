//! Checks SQL scripts in a browser. SQLite is another module, which `web/loader/sqlite.ts` drives.

#![cfg(target_arch = "wasm32")]

mod database;

use database::{Browser, Sqlite};
use fencelab::wording::Lang;
use fencelab_sql::{Exercise, Limit, Script, Settings, json, with_plain_signs};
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

/// Checks an answer or, without one, the exercise's own script, on an empty database. One fault of the kinds in `faults` may
/// happen. Returns the JSON of `explore --json`.
///
/// # Errors
/// If there's no such kind of fault.
#[wasm_bindgen]
pub fn check(
    sqlite: Sqlite,
    exercise: &str,
    answer: Option<String>,
    faults: Vec<String>,
    short_pauses: bool,
    lang: &str,
) -> Result<String, JsError> {
    let lang = lang.parse().unwrap_or(Lang::En);
    let settings = Settings { short_pauses, ..Settings::default() }.with_one_fault(&faults);
    let settings = settings.ok_or_else(|| JsError::new("unknown kind of fault"))?;
    let checked = Exercise::parse(exercise).and_then(|exercise| {
        let answer = answer.as_deref().map(Script::parse).transpose()?;
        fencelab_sql::check(&mut Browser(sqlite), &exercise, answer.as_ref(), settings)
    });
    Ok(match checked {
        Ok(report) => json::report(&report, lang),
        Err(mistake) => json::unreadable(&mistake, lang),
    })
}

/// A script as it can be copied to a server. One that can't be read stays as it is.
#[wasm_bindgen]
#[must_use]
pub fn runnable(script: String) -> String {
    with_plain_signs(&script).unwrap_or(script)
}
