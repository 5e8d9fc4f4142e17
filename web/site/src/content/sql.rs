//! Executes SQL statements in SQLite while the site is built, so that readers get real results.

use crate::{
    content::{folder::Folder, spot},
    problem::Problem,
};
use fencelab_lesson::{Words, bilingual};
use rusqlite::{Connection, OptionalExtension, limits::Limit, types::Value};
use serde::Deserialize;

/// `[[sql]]` in `lesson.toml`.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct SqlFile {
    id: String,
    file: String,
    #[serde(default)]
    table: Table,
    /// Parts of the statement that the reader doesn't see.
    #[serde(default)]
    hide: Vec<String>,
    cases: Vec<CaseFile>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct CaseFile {
    fence: Option<String>,
    token: i64,
    note: Words,
}

/// A statement and its results.
pub struct Statement {
    /// The text that was executed, with `…` for each part that its author hides.
    pub text: String,
    /// The table that it changes.
    pub table: Table,
    /// One result for each row that it was executed on.
    pub cases: Vec<Case>,
}

/// What the statement did to one row.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Case {
    /// The row's fence before the write; `None` if there was no such row.
    pub before: Option<String>,
    /// The token that came with the write.
    pub token: i64,
    /// How many rows it changed.
    pub changed: usize,
    /// The row's fence after the write.
    pub after: Option<String>,
    /// The row's balance or price after the write.
    pub value: Option<i64>,
    /// What the result means.
    pub note: Words,
}

/// A table that a statement can be tried on.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Table {
    #[default]
    Account,
    Product,
}

impl Table {
    fn name(self) -> &'static str {
        match self {
            Self::Account => "account",
            Self::Product => "product",
        }
    }

    /// The column beside `id` and `fence`.
    pub fn column(self) -> &'static str {
        match self {
            Self::Account => "balance",
            Self::Product => "price",
        }
    }

    /// What that column holds before the statement.
    pub fn old_value(self) -> i64 {
        match self {
            Self::Account => 100,
            Self::Product => 95,
        }
    }

    /// What the statement is to write.
    pub fn new_value(self) -> i64 {
        match self {
            Self::Account => 70,
            Self::Product => 90,
        }
    }
}

const ID: i64 = 1;

/// How long a statement may run, in thousands of SQLite's instructions: about a second.
const STEPS_MAX: u32 = 10_000;

/// How long a value may get: one of a gigabyte takes few instructions.
const VALUE_BYTES_MAX: i32 = 1 << 20;

/// Reads a statement, and executes it on a new table for each case.
pub fn read(folder: &Folder<'_>, file: SqlFile) -> Result<(String, Statement), Problem> {
    let text = folder.text(&file.file)?;
    // The comments of a recipe are in English, and the page explains it anyway.
    let lines = text.lines().filter(|line| !line.starts_with("--"));
    let text: String = lines.map(|line| format!("{line}\n")).collect();
    let cases: Result<_, rusqlite::Error> =
        file.cases.into_iter().map(|case| execute(&text, file.table, case)).collect();
    let cases = cases.map_err(|error| {
        Problem::from(format!("{}: {error}", file.file)).at(spot::of(&folder.file(), &file.id))
    })?;
    let text =
        without(text, &file.hide).map_err(|why| why.at(spot::of(&folder.file(), &file.id)))?;
    Ok((file.id, Statement { text, table: file.table, cases }))
}

fn without(mut statement: String, hidden: &[String]) -> Result<String, Problem> {
    for part in hidden {
        if part.is_empty() || !statement.contains(part) {
            return Err(Problem::new(bilingual!(
                zh: "hide里的“{part}”不是语句的一部分：从语句里原样复制",
                en: "`hide` has \"{part}\", which is no part of the statement: copy it from there",
            )));
        }
        statement = statement.replace(part, "…");
    }
    Ok(statement)
}

fn execute(statement: &str, table: Table, case: CaseFile) -> Result<Case, rusqlite::Error> {
    let mut database = Connection::open_in_memory()?;
    let (name, column) = (table.name(), table.column());
    // `fence` may be NULL here, because that is one of the cases.
    database.execute(
        &format!("CREATE TABLE {name} (id INTEGER PRIMARY KEY, {column} INTEGER, fence INTEGER)"),
        (),
    )?;
    // A statement comes with a lesson, from anybody. It may neither open nor write a file, nor run for ever.
    database.set_limit(Limit::SQLITE_LIMIT_ATTACHED, 0)?;
    database.set_limit(Limit::SQLITE_LIMIT_LENGTH, VALUE_BYTES_MAX)?;
    let mut left = STEPS_MAX;
    let is_over = move || {
        left = left.saturating_sub(1);
        left == 0
    };
    database.progress_handler(1_000, Some(is_over))?;
    if let Some(fence) = &case.fence {
        // `NULL` doesn't parse as a number.
        let fence: Option<i64> = fence.parse().ok();
        database.execute(
            &format!("INSERT INTO {name} VALUES (?1, ?2, ?3)"),
            (ID, table.old_value(), fence),
        )?;
    }
    let parameter = format!(":{column}");
    let changed = database.execute(
        statement,
        &[(parameter.as_str(), &table.new_value()), (":token", &case.token), (":id", &ID)],
    )?;
    let row = database
        .query_row(&format!("SELECT fence, {column} FROM {name} WHERE id = ?1"), (ID,), |row| {
            Ok((row.get::<_, Value>(0)?, row.get(1)?))
        })
        .optional()?;
    let in_words = |value: &Value| match value {
        Value::Integer(number) => number.to_string(),
        _ => "NULL".to_owned(),
    };
    Ok(Case {
        before: case.fence,
        token: case.token,
        changed,
        after: row.as_ref().map(|(fence, _)| in_words(fence)),
        value: row.map(|(_, value)| value),
        note: case.note,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The statement from the lesson on checking.
    const FENCE: &str = include_str!("../../../../recipes/sqlite/write.sql");

    fn executed(fence: Option<&str>, token: i64) -> (usize, Option<String>, Option<i64>) {
        let (fence, note) = (fence.map(str::to_owned), Words::default());
        let case = execute(FENCE, Table::Account, CaseFile { fence, token, note })
            .expect("SQLite executes it");
        (case.changed, case.after, case.value)
    }

    #[test]
    fn a_row_is_changed_by_a_higher_token_alone() {
        let at_42 = || Some("42".to_owned());
        assert_eq!(executed(Some("42"), 41), (0, at_42(), Some(100)), "late");
        assert_eq!(executed(Some("42"), 42), (0, at_42(), Some(100)), "one write per grant");
        assert_eq!(executed(Some("42"), 43), (1, Some("43".to_owned()), Some(70)));
        assert_eq!(executed(Some("0"), 41), (1, Some("41".to_owned()), Some(70)));
    }

    #[test]
    fn only_a_part_of_the_statement_can_be_hidden() {
        let shown = without(FENCE.to_owned(), &["fence < :token".to_owned()]).expect("it's there");
        assert!(shown.contains("WHERE id = :id AND …;"), "{shown}");
        for part in ["fence<:token", ""] {
            assert!(without(FENCE.to_owned(), &[part.to_owned()]).is_err(), "{part}");
        }
    }

    #[test]
    fn a_statement_reaches_no_file_and_ends() {
        let file = std::env::temp_dir().join(format!("fencelab-sql-{}-", std::process::id()));
        let file = format!("'{}' || :balance || :token || :id", file.display());
        let endless = "WITH RECURSIVE n(i) AS (SELECT :balance + :token + :id UNION ALL SELECT i + 1 FROM n) \
                       INSERT INTO account SELECT max(i), 1, 1 FROM n";
        for (statement, why) in [
            (format!("ATTACH {file} AS x"), "too many attached"),
            (format!("VACUUM INTO {file}"), "too many attached"),
            (endless.to_owned(), "interrupted"),
            (
                "INSERT INTO account SELECT :id, zeroblob(900000000 + :balance), :token".to_owned(),
                "too big",
            ),
        ] {
            let case = CaseFile { fence: None, token: 41, note: Words::default() };
            let error =
                execute(&statement, Table::Account, case).expect_err("it is refused").to_string();
            assert!(error.contains(why), "{statement}: {error}");
        }
    }

    #[test]
    fn null_compares_with_nothing_and_no_row_looks_like_late() {
        assert_eq!(executed(Some("NULL"), 43), (0, Some("NULL".to_owned()), Some(100)));
        assert_eq!(executed(None, 43), (0, None, None));
    }
}
