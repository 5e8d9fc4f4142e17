//! Statements and values as a server gets them.

use super::{
    clocks::{CATALOG, has_name, is_clock},
    definitions::{has_code_in_strings, quoted_text},
    named_locks::LockNames,
    replace::replace_tokens,
};
use crate::script::{
    lex::{Dialect, Kind, Token, after},
    mistake::{Mistake, Problem},
    statement::Statement,
    value::{Value, Values},
};
use std::collections::BTreeMap;

/// On PostgreSQL, it has a function in place of each clock.
pub(super) const CLOCK_SCHEMA: &str = "fencelab_clock";

/// Of our `:now`. MySQL needs no cast for a whole number.
pub(super) const NOW_TYPE: &str = "bigint";

/// By a value's name: the type of the column that it has come from, if a literal needs that.
pub(super) type Casts = BTreeMap<String, String>;

/// Writes the statements of one check.
#[derive(Clone, Copy)]
pub(super) struct Translator {
    pub(super) dialect: Dialect,
    /// The server's own ways to read the time see our clock.
    pub(super) sets_clock: bool,
    /// `None` on PostgreSQL, whose locks need no other names.
    pub(super) lock_names: Option<LockNames>,
}

impl Translator {
    /// A statement as it's written, on the same lines, with these values filled in.
    pub(super) fn text(
        self,
        statement: &Statement,
        values: &Values,
        casts: &Casts,
    ) -> Result<String, Mistake> {
        let mut text = String::new();
        let mut line = statement.line();
        for token in &statement.written {
            if token.line > line {
                text += &"\n".repeat((token.line - line) as usize);
            } else if token.has_space_before && !text.is_empty() {
                text.push(' ');
            }
            if token.kind == Kind::Value {
                let value = values.get(&token.text).ok_or_else(|| unknown_value(token, values))?;
                text += &value.typed_literal(self.dialect, casts.get(&token.text));
            } else {
                text += &token.written();
            }
            line = token.text.matches('\n').fold(token.line, |line, _| line + 1);
        }
        if self.sets_clock {
            text = self.with_our_clock(&text, has_code_in_strings(statement));
        }
        if let Some(lock_names) = self.lock_names {
            text = lock_names.replace_in(&text);
        }
        Ok(text)
    }

    fn with_our_clock(self, text: &str, has_code_in_strings: bool) -> String {
        replace_tokens(text, self.dialect, |tokens, place| {
            if let Some((quote, code)) = quoted_text(&tokens[place]).filter(|_| has_code_in_strings)
            {
                let code = self.with_our_clock(code, true);
                let is_string = tokens[place].kind == Kind::String;
                let quoted = if is_string {
                    Value::Text(code).to_string()
                } else {
                    format!("{quote}{code}{quote}")
                };
                return Some((1, quoted));
            }
            self.our_clock(tokens, place)
        })
    }

    /// If a clock begins at this place: how many tokens give way, and to what.
    fn our_clock(self, tokens: &[Token], place: usize) -> Option<(usize, String)> {
        let is_qualified =
            has_name(&tokens[place], &[CATALOG]) && after(&tokens[place + 1..], ".").is_some();
        let qualifier = if is_qualified { 2 } else { 0 };
        let clock = tokens.get(place + qualifier)?;
        if !is_clock(tokens, place + qualifier, self.dialect) {
            return None;
        }
        if self.dialect == Dialect::Mysql {
            // It's the only one that `SET timestamp` doesn't reach.
            return has_name(clock, &["SYSDATE"]).then(|| (1, "NOW".to_owned()));
        }
        let has_arguments = after(&tokens[place + qualifier + 1..], "(").is_some();
        let arguments = if has_arguments { "" } else { "()" };
        Some((qualifier + 1, format!("{CLOCK_SCHEMA}.\"{}\"{arguments}", clock.name()?)))
    }
}

/// Our own statements between a worker's would reset MySQL's `ROW_COUNT()`, so we fill it in.
pub(super) fn with_row_count(text: &str, count: i64) -> String {
    replace_tokens(text, Dialect::Mysql, |tokens, place| {
        after(&tokens[place..], "ROW_COUNT ( )").map(|_| (3, format!("({count})")))
    })
}

impl Value {
    /// The value as this dialect's SQL.
    pub(crate) fn literal(&self, dialect: Dialect) -> String {
        match (dialect, self) {
            // Whether MySQL takes a backslash for an escape depends on its settings.
            (Dialect::Mysql, Self::Text(text)) if text.contains('\\') => {
                format!("_utf8mb4 {}", Self::Blob(text.clone().into_bytes()))
            }
            _ => self.as_operand(),
        }
    }

    fn typed_literal(&self, dialect: Dialect, cast: Option<&String>) -> String {
        let literal = self.literal(dialect);
        match (dialect, self, cast) {
            // MySQL computes exactly with any whole number, and its `LIMIT` takes no cast.
            (Dialect::Mysql, Self::Integer(_), _) | (_, _, None) => literal,
            (_, _, Some(cast)) => format!("(CAST({literal} AS {cast}))"),
        }
    }
}

fn unknown_value(value: &Token, known: &Values) -> Mistake {
    Problem::UnknownValue(value.text.clone(), known.keys().cloned().collect()).at(value.line)
}
