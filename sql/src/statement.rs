//! One statement: its role, its text for SQLite, and what is refused before SQLite sees it. This isn't a parser: it knows
//! single words only.

use crate::{
    definition::Definition,
    lex::{Kind, Token},
    mistake::{Mistake, Problem},
    value::Values,
};

/// What a statement is for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Role {
    /// It reads or writes rows.
    Rows,
    /// `CREATE`, `ALTER` or `DROP`.
    Schema,
    /// It begins a transaction.
    Begin,
    /// It commits one.
    Commit,
}

/// A statement without its semicolon.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Statement {
    /// What it's for.
    pub role: Role,
    /// There's at least one, and none is a comment.
    pub(crate) written: Vec<Token>,
    /// The same, but with tables defined in SQLite's words.
    pub(crate) tokens: Vec<Token>,
    /// As in [`Definition`].
    pub(crate) roundings: Vec<String>,
}

/// Statements that exist, and that we don't run.
const OTHER_STATEMENTS: [&str; 24] = [
    "ANALYZE",
    "ATTACH",
    "CALL",
    "COPY",
    "DECLARE",
    "DETACH",
    "DO",
    "EXPLAIN",
    "GRANT",
    "IF",
    "LOAD",
    "LOCK",
    "MERGE",
    "PRAGMA",
    "REINDEX",
    "RELEASE",
    "ROLLBACK",
    "SAVEPOINT",
    "SET",
    "SHOW",
    "TRUNCATE",
    "UNLOCK",
    "USE",
    "VACUUM",
];

/// Words in a row that SQLite would refuse without saying why, or read as something else than a server does.
const UNSUPPORTED: [&str; 20] = [
    "ON DUPLICATE KEY UPDATE",
    "SKIP LOCKED",
    "FOR UPDATE NOWAIT",
    "FOR SHARE",
    "FOR NO KEY UPDATE",
    "LOCK IN SHARE MODE",
    "AUTO_INCREMENT",
    "NOT ENFORCED",
    "BIGSERIAL",
    "AS IDENTITY",
    "INITIALLY DEFERRED",
    "ADD CONSTRAINT",
    "ADD UNIQUE",
    "ADD PRIMARY KEY",
    "ALTER COLUMN",
    "MODIFY COLUMN",
    "CURRENT_TIMESTAMP",
    "CURRENT_DATE",
    "CURRENT_TIME",
    "LOCALTIMESTAMP",
];

/// Functions whose result differs from call to call. A column's default isn't shown to the authorizer, so words count.
pub(crate) const UNREPEATABLE: [&str; 19] = [
    "changes",
    "clock_timestamp",
    "curdate",
    "date",
    "datetime",
    "gen_random_uuid",
    "julianday",
    "last_insert_rowid",
    "now",
    "rand",
    "random",
    "randomblob",
    "strftime",
    "sysdate",
    "time",
    "total_changes",
    "unix_timestamp",
    "unixepoch",
    "uuid",
];

impl Statement {
    /// `written` isn't empty.
    pub(crate) fn new(written: Vec<Token>) -> Result<Self, Mistake> {
        let Definition { tokens, roundings } = Definition::of(&written);
        let statement = Self { role: role(&written)?, written, tokens, roundings };
        for words in UNSUPPORTED {
            if let Some(place) = statement.find(words) {
                return Err(Problem::unsupported(words).at(statement.tokens[place].line));
            }
        }
        for (place, token) in statement.tokens.iter().enumerate() {
            let Some(name) = token.name() else { continue };
            if name.starts_with("sqlite_") || name.starts_with("pragma_") {
                return Err(Problem::unsupported(&name).at(token.line));
            }
            if UNREPEATABLE.contains(&&*name)
                && statement.is_call(place)
                && !statement.is_type(place)
            {
                return Err(
                    Problem::unsupported(&format!("{}()", name.to_uppercase())).at(token.line)
                );
            }
        }
        Ok(statement)
    }

    /// The line on which it starts, from 1.
    #[must_use]
    pub fn line(&self) -> u32 {
        self.tokens[0].line
    }

    /// The line on which it ends.
    pub(crate) fn last_line(&self) -> u32 {
        self.written.last().map_or(self.line(), |token| token.line)
    }

    /// The line of the first token that has this text, or else its first line.
    pub(crate) fn line_of(&self, text: &str) -> u32 {
        let is_it = |token: &&Token| token.text.eq_ignore_ascii_case(text);
        self.tokens.iter().find(is_it).map_or(self.line(), |token| token.line)
    }

    /// Where it has these keywords in a row.
    pub(crate) fn find(&self, words: &str) -> Option<usize> {
        let words: Vec<_> = words.split(' ').collect();
        let mut windows = self.tokens.windows(words.len());
        windows.position(|window| window.iter().zip(&words).all(|(token, word)| token.is(word)))
    }

    pub(crate) fn has(&self, words: &str) -> bool {
        self.find(words).is_some()
    }

    /// Its first `WHERE`, and all that follows.
    pub(crate) fn condition(&self) -> &[Token] {
        &self.tokens[self.find("WHERE").unwrap_or(self.tokens.len())..]
    }

    fn is_call(&self, place: usize) -> bool {
        self.tokens.get(place + 1).is_some_and(|next| next.is("("))
    }

    /// Whether this is a column's type with a precision, such as `datetime(3)`.
    fn is_type(&self, place: usize) -> bool {
        let follows_name = place
            .checked_sub(1)
            .map(|before| &self.tokens[before])
            .is_some_and(|before| before.name().is_some() && !before.is("DEFAULT"));
        self.role == Role::Schema
            && follows_name
            && self.tokens[place].is_any(&["datetime", "time"])
            && !self.has("SELECT")
    }

    /// The values that it uses, in order and with repetitions.
    pub(crate) fn values(&self) -> impl Iterator<Item = &Token> {
        self.tokens.iter().filter(|token| token.kind == Kind::Value)
    }

    /// As SQLite runs it, with a `?` for each value.
    #[must_use]
    pub fn for_sqlite(&self) -> String {
        text(&self.tokens, |place, token| {
            let is_beside = |other: Option<usize>, word| {
                other.and_then(|other| self.tokens.get(other)).is_some_and(|other| other.is(word))
            };
            let (before, after) = (place.checked_sub(1), Some(place + 1));
            Some(
                match token.kind {
                    Kind::Value => "? ",
                    // SQLite does one thing at a time, so it has nothing to lock.
                    _ if token.is("FOR") && is_beside(after, "UPDATE") => "",
                    _ if token.is("UPDATE") && is_beside(before, "FOR") => "",
                    _ if token.is("FROM") && is_beside(after, "DUAL") => "",
                    _ if token.is("DUAL") && is_beside(before, "FROM") => "",
                    _ if token.is("IGNORE") && is_beside(before, "INSERT") => "OR IGNORE",
                    _ if token.is("GREATEST") && self.is_call(place) => "max",
                    _ if token.is("LEAST") && self.is_call(place) => "min",
                    _ => return None,
                }
                .to_owned(),
            )
        })
    }

    /// As it's written, on one line, with these values filled in.
    #[must_use]
    pub fn with_values(&self, values: &Values) -> String {
        text(&self.written, |_, token| {
            let literal =
                values.get(&token.text).filter(|_| token.kind == Kind::Value)?.to_string();
            // After a minus sign, it would start a comment.
            Some(if literal.starts_with('-') { format!("({literal})") } else { literal })
        })
    }

    /// A column that its `SET` assigns, and then uses in a later assignment.
    pub(crate) fn reused_column(&self) -> Option<String> {
        let list = &self.tokens[self.find("SET")? + 1..];
        let mut assigned = Vec::new();
        let mut target = None;
        let mut is_value = false;
        let mut depth = 0;
        for token in list {
            depth += i32::from(token.is("(")) - i32::from(token.is(")"));
            if depth == 0 && token.is_any(&["WHERE", "FROM", "RETURNING"]) {
                break;
            } else if depth == 0 && token.is(",") {
                assigned.extend(target.take());
                is_value = false;
            } else if !is_value {
                is_value = token.is("=");
                target = token.name().or(target);
            } else if let Some(name) = token.name().filter(|name| assigned.contains(name)) {
                return Some(name);
            }
        }
        None
    }
}

fn text(tokens: &[Token], replace: impl Fn(usize, &Token) -> Option<String>) -> String {
    let mut text = String::new();
    for (place, token) in tokens.iter().enumerate() {
        if token.has_space_before && place > 0 {
            text.push(' ');
        }
        text += &replace(place, token).unwrap_or_else(|| token.written());
    }
    text
}

fn role(tokens: &[Token]) -> Result<Role, Mistake> {
    let first = &tokens[0];
    let word =
        |place: usize| tokens.get(place).map(|token| token.text.to_uppercase()).unwrap_or_default();
    let unsupported = |words: &str| Err(Problem::unsupported(words).at(first.line));
    let role = match (&*word(0), &*word(1)) {
        _ if first.kind != Kind::Word => {
            return Err(Problem::Syntax(first.text.clone()).at(first.line));
        }
        ("SELECT" | "INSERT" | "UPDATE" | "DELETE" | "REPLACE" | "WITH" | "VALUES", _) => {
            return Ok(Role::Rows);
        }
        ("CREATE" | "DROP", "TABLE" | "INDEX" | "UNIQUE") | ("ALTER", "TABLE") => {
            return Ok(Role::Schema);
        }
        (verb @ ("CREATE" | "ALTER" | "DROP"), what) => {
            return unsupported(format!("{verb} {what}").trim_end());
        }
        ("BEGIN", _) | ("START", "TRANSACTION") => Role::Begin,
        ("COMMIT" | "END", _) => Role::Commit,
        (verb, _) if OTHER_STATEMENTS.contains(&verb) => return unsupported(verb),
        _ => return Err(Problem::Syntax(first.text.clone()).at(first.line)),
    };
    match tokens[1..].iter().find(|token| !token.is_any(&["TRANSACTION", "WORK"])) {
        None => Ok(role),
        Some(more) if more.line == first.line => {
            unsupported(&format!("{} … {}", word(0), more.text.to_uppercase()))
        }
        Some(more) => Err(Problem::Syntax(more.text.clone()).at(more.line)),
    }
}
