//! The parts of a file: the setup, the workers, their script with its migration, and the queries
//! that judge it.

use super::{
    comment::ZERO_ROWS,
    lex::{Dialect, Token, after},
    mistake::{Mistake, Problem, STATEMENTS_MAX},
    parts::{Parts, RolePart, WORKERS},
    statement::{Purpose, Statement},
    value::{NOW, TOKEN, Value, Values},
    worker::Worker,
};
use std::{borrow::Cow, mem::take, ops::Range, time::Duration};

/// The token of each grant. A worker gets at most two.
type Tokens = [i64; 2 * *WORKERS.end()];

const USUAL_TOKENS: Tokens = [41, 42, 43, 44, 45, 46, 47, 48];

/// For further data. They fit no `int` and have gaps, as those of real lock services do.
const LARGE_TOKENS: Tokens = [
    5_000_000_010,
    5_000_000_025,
    6_000_000_000,
    6_000_000_001,
    6_000_000_200,
    6_000_000_203,
    6_000_000_350,
    6_000_000_400,
];

/// What says in which order the workers have to take effect.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Lock {
    /// A lock service, which gives each worker a token.
    Service,
    /// The statement with `-- takes the lock`.
    Statement,
    /// Nothing, after `-- no lock`: any order is right.
    None,
}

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
    /// The queries that must never find a row.
    pub never: Vec<Statement>,
    /// Who grants the lock.
    pub lock: Lock,
    /// The token of each grant, in order. Only a lock service has tokens.
    pub tokens: Option<Tokens>,
    /// What `-- longest pause` says.
    pub longest_pause: Option<Duration>,
    /// The result has to be right after every step, and not only when the first tries have ended.
    pub is_judged_at_every_step: bool,
    /// The same exercise with other rows and requests. An answer has to survive each.
    pub further: Vec<Exercise>,
    /// The subjects of the doubts that don't keep an answer from winning.
    pub(crate) accepted_doubts: Vec<String>,
    has_no_lock_comment: bool,
    /// Those that can be seen without SQLite.
    pub(crate) mistakes: Vec<Mistake>,
    /// Those that count only if the script reads a clock.
    pub(crate) clock_mistakes: Vec<Mistake>,
    /// A misplaced or misspelled `-- ends the job`. That's no mistake, since a stored script may
    /// have such a remark.
    pub(crate) stray_job_end_line: Option<u32>,
}

/// The statements that some of the workers run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Role {
    /// Their names. A script's only role is for every worker.
    workers: Vec<String>,
    /// Places in [`Script::statements`].
    pub(crate) statements: Range<usize>,
}

/// What the workers run. An answer to an exercise is only this.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Script {
    /// It runs once, after the setup.
    pub migration: Vec<Statement>,
    /// Those of one role after the other. Each `BEGIN` has its `COMMIT`.
    pub statements: Vec<Statement>,
    /// There's at least one.
    pub(crate) roles: Vec<Role>,
    /// It's an answer that came with its setup and its workers, so its author has left nothing out.
    is_whole_file: bool,
    /// Those of an answer that can be seen without SQLite.
    pub(crate) mistakes: Vec<Mistake>,
}

impl Exercise {
    /// Reads a whole file. It keeps its mistakes, so that [`crate::check`] can tell them together
    /// with those that SQLite finds.
    #[must_use]
    pub fn read(text: &str) -> Self {
        Self::read_in(None, text)
    }

    /// The same. With a dialect, it's for that server, and not for SQLite.
    #[must_use]
    pub fn read_in(dialect: Option<Dialect>, text: &str) -> Self {
        let mut parts = Parts::in_dialect(text, dialect);
        parts.check_workers();
        let work = [Purpose::Rows, Purpose::Command, Purpose::Other];
        for role in &parts.roles {
            let has_work = role.statements.iter().any(|own| work.contains(&own.purpose));
            if !has_work && parts.mistakes.is_empty() {
                parts.mistakes.push(Problem::NoScript.at(role.line));
            }
        }
        let lock = if parts.has_lock_statement() {
            Lock::Statement
        } else if parts.has_no_lock {
            Lock::None
        } else {
            Lock::Service
        };
        let mut script = Script::new(take(&mut parts.roles));
        parts.mistakes.append(&mut script.mistakes);
        parts.mistakes.append(&mut parts.comment_mistakes);
        Self {
            setup: parts.setup,
            workers: parts.workers,
            script,
            result: parts.result,
            never: parts.never,
            lock,
            tokens: (lock == Lock::Service).then_some(USUAL_TOKENS),
            longest_pause: parts.longest_pause,
            is_judged_at_every_step: false,
            further: Vec::new(),
            accepted_doubts: Vec::new(),
            has_no_lock_comment: parts.has_no_lock,
            mistakes: parts.mistakes,
            clock_mistakes: parts.clock_mistakes,
            stray_job_end_line: parts.stray_job_end_line,
        }
    }

    /// Reads a whole file.
    ///
    /// # Errors
    /// The mistakes that can be seen without SQLite.
    pub fn parse(text: &str) -> Result<Self, Mistake> {
        let exercise = Self::read(text);
        Mistake::any(exercise.mistakes.clone())?;
        Ok(exercise)
    }

    /// Lets comments such as `-- wroker C` count as remarks, and returns their mistakes. Stored
    /// homework and proofs may have them, and have to give the results that they gave.
    ///
    /// # Errors
    /// The other mistakes that can be seen without SQLite.
    pub fn excuse_misspelt_comments(&mut self) -> Result<Vec<Mistake>, Mistake> {
        // Without enough workers, a misspelt line is why the file has never been readable.
        let has_workers = !self.workers.is_empty();
        let is_misspelt =
            |own: &mut Mistake| has_workers && matches!(own.problem, Problem::MisspeltComment(_));
        let misspelt = self.mistakes.extract_if(.., is_misspelt).collect();
        Mistake::any(self.mistakes.clone())?;
        Ok(misspelt)
    }

    /// Adds other rows and workers for the same tables and script. A `-- result` or a `-- never` in
    /// `text` replaces the exercise's.
    ///
    /// # Errors
    /// The mistakes in `text` that can be seen without SQLite.
    pub fn add_further_data(&mut self, text: &str) -> Result<(), Mistake> {
        let mut parts = Parts::of(text);
        parts.check_workers();
        if let Some(statement) = parts.roles.iter().find_map(|role| role.statements.first()) {
            parts.mistakes.push(Problem::ScriptInFurtherData.at(statement.line()));
        }
        parts.mistakes.append(&mut parts.comment_mistakes);
        Mistake::any(parts.mistakes)?;
        let tables = self.setup.iter().filter(|statement| statement.purpose == Purpose::Schema);
        self.further.push(Self {
            setup: tables.cloned().chain(parts.setup).collect(),
            workers: parts.workers,
            script: self.script.clone(),
            result: if parts.result.is_empty() { self.result.clone() } else { parts.result },
            never: if parts.never.is_empty() { self.never.clone() } else { parts.never },
            lock: self.lock,
            tokens: self.tokens.map(|_| LARGE_TOKENS),
            longest_pause: self.longest_pause,
            is_judged_at_every_step: self.is_judged_at_every_step,
            further: Vec::new(),
            accepted_doubts: self.accepted_doubts.clone(),
            has_no_lock_comment: self.has_no_lock_comment,
            mistakes: Vec::new(),
            clock_mistakes: Vec::new(),
            stray_job_end_line: None,
        });
        Ok(())
    }

    /// Lets an answer win in spite of the doubts with these [subjects](crate::DoubtKind::subject).
    /// A challenge accepts those that its own fixes have.
    pub fn accept_doubts(&mut self, subjects: &[String]) {
        self.accepted_doubts.extend_from_slice(subjects);
        for further in &mut self.further {
            further.accept_doubts(subjects);
        }
    }

    /// The tables that its setup creates, in small letters.
    #[must_use]
    pub fn table_names(&self) -> Vec<String> {
        let created = self.setup.iter().filter_map(|own| after(&own.written, "CREATE TABLE"));
        let named = created.map(|rest| after(rest, "IF NOT EXISTS").unwrap_or(rest));
        named.filter_map(|rest| rest.first()?.name()).collect()
    }

    /// The exercise that answers are graded against. Without `:now` or roles, it may be a stored one
    /// in which `-- takes the lock` was a remark, and whose answers have to keep their scores.
    pub(crate) fn for_answers(&self) -> Cow<'_, Self> {
        let uses_now = self.script.statements.iter().any(|statement| statement.uses_value(NOW));
        let has_own_now = self.workers.iter().all(|worker| worker.values.contains_key(NOW));
        let is_new = uses_now && !has_own_now || self.script.roles.len() > 1;
        if self.lock != Lock::Statement || is_new {
            return Cow::Borrowed(self);
        }
        let mut exercise = self.clone().with_lock_as_remark(USUAL_TOKENS);
        let further = take(&mut exercise.further).into_iter();
        exercise.further = further.map(|data| data.with_lock_as_remark(LARGE_TOKENS)).collect();
        Cow::Owned(exercise)
    }

    /// The same exercise, with another `-- longest pause`.
    pub(crate) fn with_longest_pause(&self, pause: Duration) -> Self {
        let further = self.further.iter().map(|data| data.with_longest_pause(pause));
        Self { longest_pause: Some(pause), further: further.collect(), ..self.clone() }
    }

    fn with_lock_as_remark(self, tokens: Tokens) -> Self {
        if self.has_no_lock_comment {
            return Self { lock: Lock::None, ..self };
        }
        Self { lock: Lock::Service, tokens: Some(tokens), ..self }
    }

    /// The same file, as if `-- takes the lock` stood after the script's statements at these places.
    pub(crate) fn with_grants(&self, places: &[usize]) -> Self {
        let mut exercise =
            Self { lock: Lock::Statement, tokens: None, further: Vec::new(), ..self.clone() };
        for &place in places {
            exercise.script.statements[place].takes_lock = true;
        }
        exercise
    }

    pub(crate) fn has_lock_service(&self) -> bool {
        self.lock == Lock::Service
    }

    /// The token of a grant. They count from 0.
    #[must_use]
    pub fn token(&self, grant: usize) -> Option<i64> {
        self.tokens.map(|tokens| tokens[grant])
    }

    /// What a worker knows when it starts with this grant.
    pub(crate) fn first_values(&self, worker: usize, grant: usize) -> Values {
        let mut values = self.workers[worker].values.clone();
        if let Some(token) = self.token(grant) {
            values.insert(TOKEN.to_owned(), Value::Integer(token));
        }
        values
    }
}

impl Script {
    /// Reads an answer, and keeps its mistakes as [`Exercise::read`] does. Of a whole file, only
    /// the script counts.
    #[must_use]
    pub fn read(text: &str) -> Self {
        let mut parts = Parts::of(text);
        let is_whole_file = !parts.workers.is_empty() && !parts.setup.is_empty();
        if parts.workers.is_empty() {
            parts.roles = vec![RolePart { statements: parts.setup, ..RolePart::default() }];
        }
        let mut script = Self::new(parts.roles);
        parts.mistakes.append(&mut script.mistakes);
        Self { mistakes: parts.mistakes, is_whole_file, ..script }
    }

    /// Reads an answer.
    ///
    /// # Errors
    /// The mistakes that can be seen without SQLite.
    pub fn parse(text: &str) -> Result<Self, Mistake> {
        let script = Self::read(text);
        Mistake::any(script.mistakes.clone())?;
        Ok(script)
    }

    fn new(mut parts: Vec<RolePart>) -> Self {
        if parts.is_empty() {
            parts.push(RolePart::default());
        }
        let mut script = Self {
            migration: Vec::new(),
            statements: Vec::new(),
            roles: Vec::new(),
            is_whole_file: false,
            mistakes: Vec::new(),
        };
        for part in parts {
            script.add_role(part);
        }
        script
    }

    fn add_role(&mut self, RolePart { workers, mut statements, .. }: RolePart) {
        self.mistakes.extend(transaction_mistakes(&statements));
        if let Some(statement) = statements.get(STATEMENTS_MAX) {
            self.mistakes.push(Problem::TooManyStatements.at(statement.line()));
            statements.truncate(STATEMENTS_MAX);
        }
        let start = self.statements.len();
        for statement in statements {
            if statement.purpose == Purpose::Schema {
                self.migration.push(statement);
            } else {
                self.statements.push(statement);
            }
        }
        self.roles.push(Role { workers, statements: start..self.statements.len() });
    }

    /// This answer, in which the workers do nothing that its author has deleted from the exercise's
    /// file, such as a reaper.
    pub(crate) fn with_idle_workers(&self, exercise: &Exercise) -> Cow<'_, Self> {
        let named: Vec<_> = self.roles.iter().flat_map(|role| &role.workers).collect();
        let all = exercise.workers.iter().map(|worker| worker.name.clone());
        let (kept, deleted): (Vec<_>, Vec<_>) = all.partition(|name| named.contains(&name));
        let has_only_deleted = kept.len() == named.len() && !deleted.is_empty();
        if !self.is_whole_file || !has_only_deleted || exercise.script.roles.len() == 1 {
            return Cow::Borrowed(self);
        }
        let mut script = self.clone();
        script.add_role(RolePart { workers: deleted, ..RolePart::default() });
        Cow::Owned(script)
    }

    /// Whether one role can end another's job. With a single role, `-- ends the job` is a remark.
    pub(crate) fn can_end_job(&self) -> bool {
        self.roles.len() > 1 && self.statements.iter().any(|statement| statement.ends_job)
    }

    /// The place of a worker's role. An answer may have none for it.
    pub(crate) fn role_of(&self, worker: &Worker) -> Option<usize> {
        let is_shared = self.roles.len() == 1;
        self.roles.iter().position(|role| is_shared || role.workers.contains(&worker.name))
    }

    /// The words and signs of each statement, without spacing and without the comments that mean
    /// nothing.
    #[must_use]
    pub fn words(&self) -> Vec<Vec<String>> {
        self.migration.iter().chain(&self.statements).map(words).collect()
    }
}

fn words(statement: &Statement) -> Vec<String> {
    let mut words: Vec<_> = statement.written.iter().map(Token::written).collect();
    if statement.allows_zero_rows {
        words.push(format!("-- {ZERO_ROWS}"));
    }
    words
}

fn transaction_mistakes(statements: &[Statement]) -> Vec<Mistake> {
    let mut mistakes = Vec::new();
    let mut open = None;
    for statement in statements {
        let line = statement.line();
        match statement.purpose {
            Purpose::Begin => {
                mistakes.extend(open.map(|begin| Problem::NoCommit.at(begin)));
                open = Some(line);
            }
            Purpose::Commit if open.is_none() => mistakes.push(Problem::NoBegin.at(line)),
            Purpose::Commit => open = None,
            // It may be meant to begin or end a transaction.
            Purpose::Other => return mistakes,
            Purpose::Rows | Purpose::Schema | Purpose::Command => {}
        }
    }
    mistakes.extend(open.map(|begin| Problem::NoCommit.at(begin)));
    mistakes
}

/// The lines above a file's workers, and those of its script, as they're written. `None` if it
/// can't be read, if two of its parts share a line, or if it has several roles.
#[must_use]
pub fn setup_and_script(text: &str) -> Option<[String; 2]> {
    let parts = Parts::of(text);
    let setup = lines_between(text, 0, parts.first_worker_line?);
    let script_end = parts.first_queries_line.unwrap_or(u32::MAX);
    let script = lines_between(text, parts.last_worker_line, script_end);
    let is_whole = Script::parse(&script).ok()?.words() == Script::parse(text).ok()?.words();
    is_whole.then_some([setup, script])
}

fn lines_between(text: &str, above: u32, below: u32) -> String {
    let lines = text.lines().zip(1..).filter(|(_, line)| above < *line && *line < below);
    lines.map(|(text, _)| text).collect::<Vec<_>>().join("\n").trim().to_owned()
}
