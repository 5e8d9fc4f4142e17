//! Says where a statement ends in a text that goes on in prose. SQLite's parser decides.

use super::{
    database::{Database, Failure},
    sqlite::Sqlite,
};
use crate::script::{
    file::Exercise,
    lex::{Kind, Token, spans},
    mistake::{Mistake, Problem},
    statement::{Purpose, Statement},
};
use std::ops::Range;

/// How many places are tried for the end of one statement.
const ENDS_MAX: usize = 200;

/// Finds statements among other words.
pub struct Scanner {
    /// It has the exercise's tables, since SQLite stops reading at one that's missing.
    database: Sqlite,
}

/// A place where a statement may end.
struct End {
    /// How many tokens come before it.
    tokens: usize,
    byte: usize,
}

impl Scanner {
    /// For answers to this exercise. `None` if SQLite can't start or make its tables.
    #[must_use]
    pub fn new(exercise: &Exercise) -> Option<Self> {
        let mut database = Sqlite::new().ok()?;
        let tables = exercise.setup.iter().filter(|statement| statement.purpose == Purpose::Schema);
        for text in tables.flat_map(Statement::for_sqlite) {
            database.run(&text, &[]).ok()?;
        }
        Some(Self { database })
    }

    /// The bytes of a text from its first token to its last, comments aside.
    #[must_use]
    pub fn code(text: &str) -> Option<Range<usize>> {
        let mut all = code_spans(text).map(|(_, span)| span);
        let first = all.next()?;
        Some(first.start..all.last().map_or(first.end, |last| last.end))
    }

    /// The byte at which the first token begins, comments aside.
    #[must_use]
    pub fn code_start(text: &str) -> Option<usize> {
        code_spans(text).next().map(|(_, span)| span.start)
    }

    /// The length in bytes of the longest statement that the text begins with. It ends with its
    /// semicolon, or else before the end of a line or a sentence. Its names may be unknown.
    pub fn statement_length(&mut self, text: &str) -> Option<usize> {
        let mut tokens: Vec<Token> = Vec::new();
        let mut ends = Vec::new();
        let mut byte = 0;
        for (token, span) in code_spans(text) {
            let begins_line = tokens.last().is_some_and(|last| last.line < token.line);
            if begins_line || is_full_stop(&token, &text[span.start..]) {
                ends.push(End { tokens: tokens.len(), byte });
            }
            byte = span.end;
            if token.is(";") {
                break;
            }
            tokens.push(token);
        }
        ends.truncate(ENDS_MAX);
        ends.push(End { tokens: tokens.len(), byte });
        let longest = ends.iter().rev().find(|end| self.is_statement(&tokens[..end.tokens]));
        longest.map(|end| end.byte)
    }

    fn is_statement(&mut self, tokens: &[Token]) -> bool {
        if tokens.is_empty() {
            return false;
        }
        let statement = Statement::new(tokens.to_vec(), &mut Vec::new());
        if statement.is_faulty || statement.purpose == Purpose::Other {
            return false;
        }
        if [Purpose::Begin, Purpose::Commit].contains(&statement.purpose) {
            return true;
        }
        statement.for_sqlite().iter().all(|text| {
            let Err(Failure::Error(message)) = self.database.describe(text) else { return true };
            match Mistake::of_sqlite(&message, &statement).problem {
                Problem::Syntax(_) => false,
                // "Select one" is a sentence.
                Problem::UnknownColumn(_) => !tokens[0].is("SELECT") || statement.has("FROM"),
                _ => !message.starts_with("unrecognized token"),
            }
        })
    }
}

fn code_spans(text: &str) -> impl Iterator<Item = (Token, Range<usize>)> {
    spans(None, text).filter(|(token, _)| token.kind != Kind::Comment)
}

fn is_full_stop(token: &Token, from_it: &str) -> bool {
    let is_before_space = from_it.chars().nth(1).is_none_or(char::is_whitespace);
    token.is(".") && (is_before_space || from_it.starts_with('。'))
}
