//! One statement: its purpose, its text for SQLite, and what is refused before SQLite sees it.

pub(crate) mod dialect;

use super::{
    definition,
    lex::{Kind, Token, after, find},
    mistake::{CLOCK_FUNCTIONS, Mistake, Problem, UNREPEATABLE_FUNCTIONS},
    value::{Value, Values},
};

/// What a statement is for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Purpose {
    /// It reads or writes rows.
    Rows,
    /// `CREATE`, `ALTER` or `DROP`.
    Schema,
    /// It begins a transaction.
    Begin,
    /// It commits one.
    Commit,
    /// Anything else that a server runs, such as `SET`, `LOCK` or `CALL`. It needn't find a row.
    Command,
    /// We don't run it, so it's a mistake.
    Other,
}

/// A statement without its semicolon.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Statement {
    /// What it's for.
    pub purpose: Purpose,
    /// Its worker goes on if it finds or changes no row.
    pub allows_zero_rows: bool,
    /// Its worker holds the lock once it has succeeded.
    pub takes_lock: bool,
    /// It has the comment `-- ends the job`.
    pub(crate) ends_job: bool,
    /// There's at least one, and none is a comment.
    pub(crate) written: Vec<Token>,
    /// The same, but with tables defined in SQLite's words.
    pub(crate) tokens: Vec<Token>,
    /// It has a mistake, so SQLite doesn't get it.
    pub(crate) is_faulty: bool,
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
const UNSUPPORTED: [&str; 21] = [
    "ON DUPLICATE KEY UPDATE",
    "ON CONFLICT ON CONSTRAINT",
    "INDEX CONCURRENTLY",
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
    "ADD FOREIGN KEY",
    "ALTER COLUMN",
    "MODIFY COLUMN",
    "CURRENT_TIMESTAMP",
    "CURRENT_DATE",
    "CURRENT_TIME",
    "LOCALTIMESTAMP",
];

impl Statement {
    /// `written` isn't empty. Adds to `mistakes` what can be seen without SQLite.
    pub(crate) fn new(written: Vec<Token>, mistakes: &mut Vec<Mistake>) -> Self {
        let (purpose, refusal) = purpose(&written);
        let is_faulty = written.iter().any(|token| token.kind == Kind::Invalid);
        let tokens = definition::for_sqlite(&written);
        let mut statement = Self {
            purpose,
            allows_zero_rows: false,
            takes_lock: false,
            ends_job: false,
            written,
            tokens,
            is_faulty,
        };
        let own = refusal.map_or_else(|| statement.refused_words(), |refusal| vec![refusal]);
        statement.is_faulty |= !own.is_empty();
        mistakes.extend(own);
        statement
    }

    fn refused_words(&self) -> Vec<Mistake> {
        let mut mistakes = Vec::new();
        for words in UNSUPPORTED {
            if let Some(place) = self.find(words) {
                mistakes.push(Problem::unsupported(words).at(self.tokens[place].line));
            }
        }
        for (place, token) in self.tokens.iter().enumerate() {
            let Some(name) = token.name() else { continue };
            if name.starts_with("sqlite_") || name.starts_with("pragma_") {
                mistakes.push(Problem::unsupported(&name).at(token.line));
            }
            let is_unrepeatable =
                CLOCK_FUNCTIONS.contains(&&*name) || UNREPEATABLE_FUNCTIONS.contains(&&*name);
            if is_unrepeatable && self.is_call(place) && !self.is_type(place) {
                let call = format!("{}()", name.to_uppercase());
                mistakes.push(Problem::unsupported(&call).at(token.line));
            }
        }
        mistakes
    }

    /// The line on which it starts, from 1.
    #[must_use]
    pub fn line(&self) -> u32 {
        self.written[0].line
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
        find(&self.tokens, words)
    }

    pub(crate) fn has(&self, words: &str) -> bool {
        self.find(words).is_some()
    }

    /// Whether it has this name, which is in small letters.
    pub(crate) fn names(&self, name: &str) -> bool {
        self.tokens.iter().any(|token| token.name().as_deref() == Some(name))
    }

    /// Whether it selects all columns of a table.
    pub(crate) fn has_star(&self) -> bool {
        ["SELECT *", ", *", ". *"].iter().any(|words| self.has(words))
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
        self.purpose == Purpose::Schema
            && follows_name
            && self.tokens[place].is_any(&["datetime", "time"])
            && !self.has("SELECT")
    }

    /// The values that it uses, in order and with repetitions.
    pub(crate) fn values(&self) -> impl Iterator<Item = &Token> {
        self.tokens.iter().filter(|token| token.kind == Kind::Value)
    }

    /// Whether it has the value with this name, as in `:token`.
    #[must_use]
    pub fn uses_value(&self, name: &str) -> bool {
        self.values().any(|value| value.text == name)
    }

    /// As it's written, on one line, with these values filled in.
    #[must_use]
    pub fn with_values(&self, values: &Values) -> String {
        text_with_values(&self.written, values)
    }

    /// The condition of `SELECT 1 WHERE :fence < :token`. Such a statement reads no table, and stands for an `if` in the
    /// application.
    pub(crate) fn application_check(&self, values: &Values) -> Option<String> {
        let condition = after(&self.written, "SELECT 1 WHERE")
            .filter(|_| !self.has("FROM") && !self.allows_zero_rows)?;
        Some(text_with_values(condition, values))
    }
}

fn text_with_values(tokens: &[Token], values: &Values) -> String {
    text(tokens, |_, token| {
        values.get(&token.text).filter(|_| token.kind == Kind::Value).map(Value::as_operand)
    })
}

/// The tokens on one line. `replace` may spell one differently, given its place.
pub(crate) fn text(tokens: &[Token], replace: impl Fn(usize, &Token) -> Option<String>) -> String {
    let mut text = String::new();
    for (place, token) in tokens.iter().enumerate() {
        if token.has_space_before && place > 0 {
            text.push(' ');
        }
        text += &replace(place, token).unwrap_or_else(|| token.written());
    }
    text
}

/// Its purpose, and why we refuse it, if we do.
fn purpose(tokens: &[Token]) -> (Purpose, Option<Mistake>) {
    let first = &tokens[0];
    let verb = first.text.to_uppercase();
    let object = tokens.get(1).map(|token| token.text.to_uppercase()).unwrap_or_default();
    let purpose = match (&*verb, &*object) {
        _ if first.kind == Kind::Invalid => return (Purpose::Other, None),
        _ if first.kind != Kind::Word => Err(Problem::Syntax(first.text.clone())),
        ("SELECT" | "INSERT" | "UPDATE" | "DELETE" | "REPLACE" | "WITH" | "VALUES", _) => {
            Ok(Purpose::Rows)
        }
        ("CREATE" | "DROP", "TABLE" | "INDEX" | "UNIQUE") | ("ALTER", "TABLE") => {
            Ok(Purpose::Schema)
        }
        ("CREATE" | "ALTER" | "DROP", _) => {
            Err(Problem::unsupported(format!("{verb} {object}").trim_end()))
        }
        ("BEGIN", _) | ("START", "TRANSACTION") => return (Purpose::Begin, extra_word(tokens)),
        ("COMMIT" | "END", _) => return (Purpose::Commit, extra_word(tokens)),
        _ if OTHER_STATEMENTS.contains(&&*verb) => Err(Problem::unsupported(&verb)),
        _ => Err(Problem::Syntax(first.text.clone())),
    };
    match purpose {
        Ok(purpose) => (purpose, None),
        Err(problem) => (Purpose::Other, Some(problem.at(first.line))),
    }
}

/// The mistake of a `BEGIN` or a `COMMIT` that goes on.
fn extra_word(tokens: &[Token]) -> Option<Mistake> {
    let first = &tokens[0];
    let extra = tokens[1..].iter().find(|token| !token.is_any(&["TRANSACTION", "WORK"]))?;
    let problem = if extra.line == first.line {
        Problem::unsupported(&format!("{} … {}", first.text, extra.text).to_uppercase())
    } else {
        Problem::Syntax(extra.text.clone())
    };
    Some(problem.at(extra.line))
}
