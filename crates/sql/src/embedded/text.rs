//! Statements as SQLite gets them, and its messages as mistakes.

use super::{remedy::remedy, server_syntax::has_server_syntax};
use crate::script::{
    lex::{Kind, Token},
    mistake::{Mistake, Problem},
    statement::{Statement, text},
};

impl Statement {
    /// As SQLite runs it, with a `?` for each value. Only an `ALTER` can become several statements.
    #[must_use]
    pub fn for_sqlite(&self) -> Vec<String> {
        self.tokens.split(|token| token.is(";")).map(sqlite_text).collect()
    }
}

/// One statement as SQLite runs it, with a `?` for each value.
pub(crate) fn sqlite_text(tokens: &[Token]) -> String {
    text(tokens, |place, token| {
        let before = tokens[..place].last();
        let follows = |word| before.is_some_and(|other| other.is(word));
        let precedes = |word| tokens.get(place + 1).is_some_and(|other| other.is(word));
        let replacement = match token.kind {
            Kind::Value => "? ",
            // SQLite does one thing at a time, so it has nothing to lock.
            _ if token.is("FOR") && precedes("UPDATE") => "",
            _ if token.is("UPDATE") && follows("FOR") => "",
            _ if token.is("FROM") && precedes("DUAL") => "",
            _ if token.is("DUAL") && follows("FROM") => "",
            _ if token.is("IGNORE") && follows("INSERT") => "OR IGNORE",
            _ if token.is("GREATEST") && precedes("(") => "max",
            _ if token.is("LEAST") && precedes("(") => "min",
            _ => return None,
        };
        Some(replacement.to_owned())
    })
}

impl Mistake {
    /// What SQLite's message about this statement means.
    pub(crate) fn of_sqlite(message: &str, statement: &Statement) -> Self {
        let after = |words| message.split_once(words).map(|(_, rest): (_, &str)| rest.to_owned());
        let near =
            message.strip_prefix("near \"").and_then(|rest| rest.strip_suffix("\": syntax error"));
        let (word, problem): (_, fn(String) -> Problem) = if let Some(word) = near {
            (word.to_owned(), Problem::Syntax)
        } else if message == "incomplete input" {
            (String::new(), Problem::Syntax)
        } else if let Some(column) = after("no such column: ").or(after("has no column named ")) {
            (column.split(" - ").next().unwrap_or_default().to_owned(), Problem::UnknownColumn)
        } else if let Some(table) = after("no such table: ") {
            (table.trim_start_matches("main.").to_owned(), Problem::UnknownTable)
        } else if let Some(function) = after("no such function: ") {
            (function, |name| Problem::Unsupported(format!("{}()", name.to_uppercase())))
        } else {
            (message.to_owned(), Problem::Other)
        };
        let line = statement.line_of(&word);
        let has_server_syntax = has_server_syntax(statement, &word);
        let mut mistake = problem(word).at(line);
        mistake.has_server_syntax = has_server_syntax;
        if matches!(mistake.problem, Problem::Syntax(_)) {
            mistake.remedy = remedy(statement).map(Box::new);
        }
        mistake
    }
}
