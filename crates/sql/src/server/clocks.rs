//! Finds where a script reads the server's clock, and whether a long pause could change anything.

use super::definitions::{Definitions, all_tokens, quoted_text, statements};
use crate::{
    explain::doubt::{Doubt, DoubtKind},
    script::{
        file::Exercise,
        lex::{Dialect, Kind, Token, after, length_of_parentheses},
        placeholder::inserted_column,
        statement::Statement,
    },
};
use std::collections::BTreeSet;

/// They need no parentheses.
const KEYWORDS: [&str; 5] =
    ["CURRENT_DATE", "CURRENT_TIME", "CURRENT_TIMESTAMP", "LOCALTIME", "LOCALTIMESTAMP"];
const MYSQL_KEYWORDS: [&str; 3] = ["UTC_DATE", "UTC_TIME", "UTC_TIMESTAMP"];

const POSTGRESQL_FUNCTIONS: [&str; 4] =
    ["CLOCK_TIMESTAMP", "NOW", "STATEMENT_TIMESTAMP", "TRANSACTION_TIMESTAMP"];
const MYSQL_FUNCTIONS: [&str; 4] = ["CURDATE", "CURTIME", "NOW", "SYSDATE"];

/// How the type of a column begins, if it can hold a time.
const TIME_TYPES: [&str; 2] = ["date", "time"];

/// The schema of PostgreSQL's own functions.
pub(super) const CATALOG: &str = "pg_catalog";

/// Whether a token is one of these names. A dump may quote every name, as in `"now"()`.
pub(super) fn has_name(token: &Token, names: &[&str]) -> bool {
    token.name().is_some_and(|own| names.iter().any(|name| name.eq_ignore_ascii_case(&own)))
}

/// Whether the token at this place is a clock that we can set.
pub(super) fn is_clock(tokens: &[Token], place: usize, dialect: Dialect) -> bool {
    let (word, rest) = (&tokens[place], &tokens[place + 1..]);
    let is_own_name = match &tokens[..place] {
        [.., schema, dot] if dot.is(".") => !has_name(schema, &[CATALOG]),
        [.., before] => before.is("AS"),
        [] => false,
    };
    let is_call = after(rest, "(").is_some();
    match dialect {
        _ if is_own_name => false,
        _ if word.is_any(&KEYWORDS) => true,
        Dialect::Postgresql => is_call && has_name(word, &POSTGRESQL_FUNCTIONS),
        Dialect::Mysql => {
            word.is_any(&MYSQL_KEYWORDS)
                || is_call && has_name(word, &MYSQL_FUNCTIONS)
                || has_name(word, &["UNIX_TIMESTAMP"]) && after(rest, "( )").is_some()
        }
    }
}

/// How a file uses the server's clock.
pub(super) struct Clocks<'c> {
    dialect: Dialect,
    definitions: &'c Definitions,
    /// The names that stand anywhere but where a column is defined, written or tested for NULL.
    read_names: BTreeSet<String>,
    /// Some statement has a clock that we can set, if only to store its time.
    pub(super) has_clock: bool,
    /// The first way to read the time that we can't set.
    pub(super) real_clock: Option<Doubt>,
}

impl<'c> Clocks<'c> {
    pub(super) fn of(exercise: &Exercise, definitions: &'c Definitions, dialect: Dialect) -> Self {
        let mut clocks = Self {
            dialect,
            definitions,
            read_names: BTreeSet::new(),
            has_clock: false,
            real_clock: None,
        };
        for statement in statements(exercise) {
            if after(&statement.tokens, "CREATE INDEX").is_some() {
                continue;
            }
            let tokens = all_tokens(statement, dialect);
            for place in 0..tokens.len() {
                clocks.has_clock |= is_clock(&tokens, place, dialect);
                clocks.read_names.extend(read_name(&tokens, place));
                if clocks.real_clock.is_none() {
                    clocks.real_clock = real_clock(&tokens, place, dialect);
                }
            }
        }
        clocks
    }

    /// Whether the time can change what this statement does, or what a later one finds.
    pub(super) fn matter_to(&self, statement: &Statement) -> bool {
        let reached = self.definitions.reached_by(statement);
        self.matter_in(&all_tokens(statement, self.dialect))
            || reached.iter().any(|definition| self.matter_in(&definition.tokens))
    }

    /// A `created_at` that nothing reads doesn't count, and needn't multiply the orders.
    fn matter_in(&self, tokens: &[Token]) -> bool {
        let mut clocks = (0..tokens.len()).filter(|place| is_clock(tokens, *place, self.dialect));
        clocks.any(|place| {
            stamped_column(tokens, place).is_none_or(|name| self.read_names.contains(&name))
        })
    }
}

/// The column that gets the time of the clock at this place, if that's all that it's for.
fn stamped_column(tokens: &[Token], place: usize) -> Option<String> {
    let before = &tokens[..place];
    let rest = &tokens[place + 1..];
    let next = rest.get(length_of_parentheses(rest));
    if let [.., column, set, default] = before
        && set.is("SET")
        && default.is("DEFAULT")
    {
        return column.name();
    }
    if before.last()?.is_any(&["DEFAULT", "UPDATE"]) {
        let start = (0..place)
            .rfind(|start| tokens[*start].is(",") || defines_time_column(tokens, *start))?;
        return tokens[start].name();
    }
    if next.is_some_and(|next| {
        !next.is_any(&[",", ")", "FROM", "RETURNING", "WHERE"]) && next.text != ";"
    }) {
        return None;
    }
    let target = before.iter().rposition(|word| !word.is_any(&["=", ":"]))?;
    if target + 1 == place {
        return inserted_column(tokens, place).filter(|_| tokens[target].is_any(&["(", ","]));
    }
    tokens[target].name().filter(|_| is_assigned(tokens, target))
}

fn read_name(tokens: &[Token], place: usize) -> Option<String> {
    let word = &tokens[place];
    if word.kind == Kind::Value {
        return Some(word.text.clone());
    }
    let is_altered = place > 0 && tokens[place - 1].is("COLUMN");
    let is_null_test =
        ["IS NULL", "IS NOT NULL"].iter().any(|words| after(&tokens[place + 1..], words).is_some());
    let is_written = is_assigned(tokens, place) || is_inserted(tokens, place);
    word.name().filter(|_| {
        !is_altered && !is_null_test && !is_written && !defines_time_column(tokens, place)
    })
}

fn defines_time_column(tokens: &[Token], place: usize) -> bool {
    let Some(kind) = tokens.get(place + 1).filter(|next| next.kind == Kind::Word) else {
        return false;
    };
    let begins_item = place > 0 && tokens[place - 1].is_any(&["(", ",", "ADD", "COLUMN"]);
    begins_item && TIME_TYPES.iter().any(|start| kind.text.to_lowercase().starts_with(start))
}

/// `SET a = …, b = …`, or a trigger's `NEW.a := …`.
fn is_assigned(tokens: &[Token], place: usize) -> bool {
    let rest = &tokens[place + 1..];
    if after(rest, "=").or(after(rest, ": =")).is_none() {
        return false;
    }
    match &tokens[..place] {
        [.., start, row, dot] if row.is("NEW") && dot.is(".") => {
            start.is_any(&["BEGIN", "ELSE", "SET", "THEN"]) || start.text == ";"
        }
        [.., start] => start.is_any(&["SET", ",", "UPDATE"]),
        [] => false,
    }
}

/// Whether it's in the list of an `INSERT`'s columns.
fn is_inserted(tokens: &[Token], place: usize) -> bool {
    let Some(open) = tokens[..place].iter().rposition(|word| word.is_any(&["(", ")"])) else {
        return false;
    };
    let list = &tokens[open..];
    list.get(length_of_parentheses(list)).is_some_and(|next| next.is("VALUES"))
}

/// The doubt about the token at this place, if it reads a clock that we can't set.
fn real_clock(tokens: &[Token], place: usize, dialect: Dialect) -> Option<Doubt> {
    let (word, rest) = (&tokens[place], &tokens[place + 1..]);
    let arguments = &rest[..length_of_parentheses(rest)];
    let words = match dialect {
        Dialect::Mysql
            if tokens[0].is("CREATE") && word.is("ON") && after(rest, "SCHEDULE").is_some() =>
        {
            "CREATE EVENT".to_owned()
        }
        Dialect::Mysql if word.is("SET") && after(rest, "TIMESTAMP =").is_some() && place == 0 => {
            "SET timestamp".to_owned()
        }
        Dialect::Mysql => return None,
        Dialect::Postgresql if is_time_in_words(tokens, place) => word.written(),
        Dialect::Postgresql => {
            let is_age = has_name(word, &["AGE"]) && !arguments.iter().any(|sign| sign.is(","));
            let is_clock = is_age || has_name(word, &["TIMEOFDAY", "MODDATETIME"]);
            (is_clock && !arguments.is_empty()).then(|| format!("{}()", word.text))?
        }
    };
    Some(DoubtKind::RealClock(words).at(word.line))
}

/// PostgreSQL takes `'now'` and `'today'` for times. A day's name may also be a plain word.
fn is_time_in_words(tokens: &[Token], place: usize) -> bool {
    let Some((_, text)) = quoted_text(&tokens[place]) else { return false };
    let text = text.trim().to_lowercase();
    let [before, next] = [place.checked_sub(1), Some(place + 1)].map(|place| tokens.get(place?));
    let is_typed = before
        .is_some_and(|word| word.is_any(&["<", ">", "DATE", "TIMESTAMP", "TIMESTAMPTZ"]))
        || next.is_some_and(|word| word.is_any(&["::", "AS"]));
    ["now", "now()"].contains(&&*text)
        || is_typed && ["today", "tomorrow", "yesterday"].contains(&&*text)
}
