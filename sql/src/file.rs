//! The parts of a file: the setup, the workers, their script with its migration, and the query for the result.

use crate::{
    lex::{Kind, Token, tokens},
    mistake::{Mistake, Problem},
    statement::{Role, Statement},
    value::{TOKEN, Value, Values},
};
use std::{mem::take, ops::RangeInclusive};

pub(crate) const TEXT_BYTES_MAX: usize = 65_536;
pub(crate) const WORKERS: RangeInclusive<usize> = 2..=4;
/// Of a script, with its migration.
pub(crate) const STATEMENTS_MAX: usize = 20;

/// A whole file. Its own script, run by one worker after the other, says what's right.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Exercise {
    /// It runs once.
    pub setup: Vec<Statement>,
    /// Two to four.
    pub workers: Vec<Worker>,
    /// What each of them runs.
    pub script: Script,
    /// The queries for what matters. Without any, all tables do.
    pub result: Vec<Statement>,
}

/// A request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Worker {
    /// As in the text.
    pub name: String,
    /// Its values.
    pub values: Values,
}

/// What a worker runs. An answer to an exercise is only this.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Script {
    /// It runs once, after the setup.
    pub migration: Vec<Statement>,
    /// Each `BEGIN` has its `COMMIT`.
    pub statements: Vec<Statement>,
}

impl Exercise {
    /// Reads a whole file.
    ///
    /// # Errors
    /// The first mistake that can be seen without SQLite.
    pub fn parse(text: &str) -> Result<Self, Mistake> {
        let Parts { mut setup, workers, script, result, last_worker_line, .. } = Parts::of(text)?;
        if !WORKERS.contains(&workers.len()) {
            return Err(Problem::WorkerCount(workers.len()).at(last_worker_line.max(1)));
        }
        if let Some(statement) = result.iter().find(|statement| statement.role != Role::Rows) {
            return Err(Problem::ResultIsNoQuery.at(statement.line()));
        }
        // The setup is one thing anyway.
        setup.retain(|statement| !matches!(statement.role, Role::Begin | Role::Commit));
        let script = Script::new(script)?;
        if script.statements.iter().all(|statement| statement.role != Role::Rows) {
            return Err(Problem::NoScript.at(last_worker_line));
        }
        Ok(Self { setup, workers, script, result })
    }
}

impl Script {
    /// Reads an answer. Of a whole file, only the script counts.
    ///
    /// # Errors
    /// The first mistake that can be seen without SQLite.
    pub fn parse(text: &str) -> Result<Self, Mistake> {
        let parts = Parts::of(text)?;
        Self::new(if parts.workers.is_empty() { parts.setup } else { parts.script })
    }

    fn new(all: Vec<Statement>) -> Result<Self, Mistake> {
        if let Some(statement) = all.get(STATEMENTS_MAX) {
            return Err(Problem::TooManyStatements.at(statement.line()));
        }
        let mut open = None;
        for statement in &all {
            match (statement.role, open) {
                (Role::Begin, None) => open = Some(statement.line()),
                (Role::Commit, Some(_)) => open = None,
                (Role::Begin, Some(line)) => return Err(Problem::NoCommit.at(line)),
                (Role::Commit, None) => return Err(Problem::NoBegin.at(statement.line())),
                (Role::Rows | Role::Schema, _) => {}
            }
        }
        if let Some(line) = open {
            return Err(Problem::NoCommit.at(line));
        }
        let (migration, statements) =
            all.into_iter().partition(|statement| statement.role == Role::Schema);
        Ok(Self { migration, statements })
    }

    /// The words and signs of each statement, without spacing and comments.
    #[must_use]
    pub fn words(&self) -> Vec<Vec<String>> {
        let words = |statement: &Statement| statement.written.iter().map(Token::written).collect();
        self.migration.iter().chain(&self.statements).map(words).collect()
    }
}

/// The lines above a file's workers, and those of its script, as they're written. `None` if it can't be read, or if two of its
/// parts share a line.
#[must_use]
pub fn setup_and_script(text: &str) -> Option<[String; 2]> {
    let parts = Parts::of(text).ok()?;
    let between = |above: u32, below: u32| {
        let lines = text.lines().zip(1..).filter(|(_, line)| above < *line && *line < below);
        lines.map(|(text, _)| text).collect::<Vec<_>>().join("\n").trim().to_owned()
    };
    let setup = between(0, parts.first_worker_line?);
    let script = between(parts.last_worker_line, parts.result_line.unwrap_or(u32::MAX));
    let is_whole = Script::parse(&script).ok()?.words() == Script::new(parts.script).ok()?.words();
    is_whole.then_some([setup, script])
}

#[derive(Default)]
struct Parts {
    setup: Vec<Statement>,
    workers: Vec<Worker>,
    first_worker_line: Option<u32>,
    last_worker_line: u32,
    script: Vec<Statement>,
    result_line: Option<u32>,
    result: Vec<Statement>,
}

impl Parts {
    fn of(text: &str) -> Result<Self, Mistake> {
        if text.len() > TEXT_BYTES_MAX {
            return Err(Problem::TextTooLong.at(1));
        }
        let mut parts = Self::default();
        let mut statement = Vec::new();
        let mut follows_comment = false;
        for mut token in tokens(text, 1)? {
            token.has_space_before |= follows_comment;
            follows_comment = token.kind == Kind::Comment;
            if token.is(";") {
                parts.add(take(&mut statement))?;
            } else if token.kind != Kind::Comment {
                statement.push(token);
            } else if is_result_line(&token.text) {
                parts.add(take(&mut statement))?;
                parts.result_line.get_or_insert(token.line);
            } else if let Some(workers) = workers(&token)? {
                parts.add(take(&mut statement))?;
                if parts.result_line.is_some() || !parts.script.is_empty() {
                    return Err(Problem::LateWorker.at(token.line));
                }
                parts.add_workers(workers, token.line)?;
            }
        }
        parts.add(statement)?;
        Ok(parts)
    }

    fn add(&mut self, tokens: Vec<Token>) -> Result<(), Mistake> {
        let part = if self.result_line.is_some() {
            &mut self.result
        } else if self.workers.is_empty() {
            &mut self.setup
        } else {
            &mut self.script
        };
        if !tokens.is_empty() {
            part.push(Statement::new(tokens)?);
        }
        Ok(())
    }

    fn add_workers(&mut self, workers: Vec<Worker>, line: u32) -> Result<(), Mistake> {
        for worker in workers {
            if self.workers.iter().any(|other| other.name == worker.name) {
                return Err(Problem::Twice(worker.name).at(line));
            }
            self.workers.push(worker);
        }
        self.first_worker_line.get_or_insert(line);
        self.last_worker_line = line;
        Ok(())
    }
}

fn is_result_line(comment: &str) -> bool {
    comment.trim().trim_end_matches([':', '：']).eq_ignore_ascii_case("result")
}

/// The workers of `-- worker A, B: id = 7`. `None` for any other comment.
fn workers(comment: &Token) -> Result<Option<Vec<Worker>>, Mistake> {
    let Some((keyword, rest)) = comment.text.trim().split_once(char::is_whitespace) else {
        return Ok(None);
    };
    let (names, values) = rest.split_once([':', '：']).unwrap_or((rest, ""));
    let names: Vec<_> = names.split([',', '，', '、']).map(str::trim).collect();
    let is_name = |name: &&str| {
        !name.is_empty()
            && name.chars().all(|letter| letter.is_alphanumeric() || "_-".contains(letter))
    };
    let malformed = Problem::WorkerLine.at(comment.line);
    if !keyword.eq_ignore_ascii_case("worker") {
        return Ok(None);
    }
    if !names.iter().all(is_name) {
        // Without a value, it may be a sentence about workers.
        return if rest.contains(['=', '＝']) { Err(malformed) } else { Ok(None) };
    }
    let mut all = Values::new();
    let mut tokens = tokens(values, comment.line)?;
    tokens.retain(|token| token.kind != Kind::Comment);
    for assignment in
        tokens.split(|token| token.is_any(&[",", ";"])).filter(|tokens| !tokens.is_empty())
    {
        let (name, value) = assigned(assignment).ok_or_else(|| malformed.clone())?;
        if name == TOKEN {
            return Err(Problem::TokenIsTaken.at(comment.line));
        }
        if all.insert(name.clone(), value).is_some() {
            return Err(Problem::Twice(name).at(comment.line));
        }
    }
    Ok(Some(
        names
            .into_iter()
            .map(|name| Worker { name: name.to_owned(), values: all.clone() })
            .collect(),
    ))
}

/// `id = 7`
fn assigned(tokens: &[Token]) -> Option<(String, Value)> {
    let [name, equals, literal @ ..] = tokens else { return None };
    let name = if name.kind == Kind::Value { name.text.clone() } else { name.name()? };
    let value = match literal {
        _ if !equals.is("=") => return None,
        [text] if text.kind == Kind::String => Value::Text(text.text.clone()),
        [text] if text.text.starts_with('"') => Value::Text(text.text.trim_matches('"').to_owned()),
        [word] if word.is("NULL") => Value::Null,
        [word] if word.is_any(&["TRUE", "FALSE"]) => Value::Integer(word.is("TRUE").into()),
        [_, more @ ..] if more.iter().all(|token| !token.has_space_before) => {
            number(&literal.iter().map(|token| &*token.text).collect::<String>())?
        }
        _ => return None,
    };
    Some((name, value))
}

fn number(text: &str) -> Option<Value> {
    if text.contains('.') {
        return text.parse().ok().map(|number: f64| Value::Real(number.to_bits()));
    }
    text.parse().ok().map(Value::Integer)
}
