//! Splits a text at the comments that mean something.

use super::{
    body::{defines_routine, is_complete, is_in_body},
    comment::{
        ENDS_JOB, NEVER, NO_LOCK, RESULT, TAKES_LOCK, WORKER, ZERO_ROWS, after_longest_pause,
        duration, is_comment, misspelt_comment, near_comment,
    },
    dump,
    heading::{Below, Lookalike, Meaning, below_each, is_bare_heading},
    lex::{Dialect, Kind, Token, tokens_of_file},
    mistake::{Mistake, Problem, TEXT_BYTES_MAX},
    placeholder::suggest_names,
    statement::{Purpose, Statement},
    value::TOKEN,
    worker::{Worker, is_misspelt_worker_line, workers},
};
use std::{mem::take, ops::RangeInclusive, time::Duration};

pub(crate) const WORKERS: RangeInclusive<usize> = 2..=4;

#[derive(Clone, Copy, PartialEq, Eq, Default)]
enum Part {
    #[default]
    Setup,
    Script,
    Result,
    Never,
}

impl Part {
    fn headed_by(word: &str) -> Self {
        if word == NEVER { Self::Never } else { Self::Result }
    }
}

/// Some `-- worker` lines, and the statements below them.
#[derive(Default)]
pub(crate) struct RolePart {
    pub(crate) workers: Vec<String>,
    /// Of the last of those lines.
    pub(crate) line: u32,
    pub(crate) statements: Vec<Statement>,
}

/// What the comment at the end of a statement says about it.
#[derive(Clone, Copy)]
enum Mark {
    AllowsZeroRows,
    TakesLock,
    EndsJob,
}

impl Mark {
    fn put_on(self, statement: &mut Statement) {
        match self {
            Self::AllowsZeroRows => statement.allows_zero_rows = true,
            Self::TakesLock => statement.takes_lock = true,
            Self::EndsJob => statement.ends_job = true,
        }
    }
}

#[derive(Default)]
pub(crate) struct Parts {
    pub(crate) setup: Vec<Statement>,
    pub(crate) workers: Vec<Worker>,
    pub(crate) roles: Vec<RolePart>,
    pub(crate) result: Vec<Statement>,
    pub(crate) never: Vec<Statement>,
    pub(crate) has_no_lock: bool,
    pub(crate) longest_pause: Option<Duration>,
    pub(crate) mistakes: Vec<Mistake>,
    /// They count only if the script reads a clock. In a stored script without one, these comments
    /// are remarks.
    pub(crate) clock_mistakes: Vec<Mistake>,
    /// Near misses of our comments. They don't count in an answer, whose remarks cost no score.
    pub(crate) comment_mistakes: Vec<Mistake>,
    pub(crate) stray_job_end_line: Option<u32>,
    pub(crate) first_worker_line: Option<u32>,
    pub(crate) last_worker_line: u32,
    /// Of `-- result` or `-- never`.
    pub(crate) first_queries_line: Option<u32>,
    /// Of the first `-- never`.
    never_line: Option<u32>,
    /// A worker's line has a mistake, so some workers or values are missing.
    has_faulty_worker: bool,
    /// The line of the first worker that has a value `token`.
    token_line: Option<u32>,
    dialect: Option<Dialect>,
    /// Where the next statement belongs.
    current: Part,
    /// Of the statement that has no semicolon yet.
    open_tokens: Vec<Token>,
    open_marks: Vec<Mark>,
    /// The comments that mean nothing, and that end the line on which they begin.
    remarks: Vec<Token>,
}

impl Parts {
    pub(crate) fn of(text: &str) -> Self {
        Self::in_dialect(text, None)
    }

    pub(crate) fn in_dialect(text: &str, dialect: Option<Dialect>) -> Self {
        if text.len() > TEXT_BYTES_MAX {
            let mistakes = vec![Problem::TextTooLong.at(1)];
            return Self { mistakes, has_faulty_worker: true, ..Self::default() };
        }
        let (tokens, mut mistakes) = tokens_of_file(dialect, text);
        suggest_names(&tokens, &mut mistakes);
        let mut parts = Self { mistakes, dialect, ..Self::default() };
        let mut follows_comment = false;
        let mut semicolon_line = None;
        let all_below = below_each(&tokens);
        for (mut token, below) in tokens.into_iter().zip(all_below) {
            token.has_space_before |= follows_comment;
            follows_comment = token.kind == Kind::Comment;
            parts.remarks.pop_if(|remark| remark.line == token.line);
            if token.is(";") && dialect.is_some() && is_in_body(&parts.open_tokens) {
                parts.open_tokens.push(Token { kind: Kind::Verbatim, ..token });
            } else if token.is(";") || token.is_inner_semicolon() && is_complete(&parts.open_tokens)
            {
                semicolon_line = Some(token.line);
                parts.end_statement();
            } else if token.kind != Kind::Comment {
                parts.open_tokens.push(token);
            } else if is_comment(&token.text, ZERO_ROWS) {
                if !parts.mark(Mark::AllowsZeroRows, token.line, semicolon_line) {
                    parts.mistakes.push(Problem::StrayMark(ZERO_ROWS).at(token.line));
                }
            } else if is_comment(&token.text, TAKES_LOCK) {
                if !parts.mark(Mark::TakesLock, token.line, semicolon_line) {
                    parts.clock_mistakes.push(Problem::StrayMark(TAKES_LOCK).at(token.line));
                }
            } else if token.text.split("--").any(|part| near_comment(part, &[ENDS_JOB]).is_some()) {
                let is_marked = is_comment(&token.text, ENDS_JOB)
                    && parts.mark(Mark::EndsJob, token.line, semicolon_line);
                if !is_marked {
                    parts.stray_job_end_line.get_or_insert(token.line);
                }
            } else {
                parts.add_comment(&token, below, semicolon_line);
            }
        }
        parts.end_statement();
        if let Some(line) = parts.never_line
            && parts.never.is_empty()
            && parts.mistakes.is_empty()
        {
            parts.comment_mistakes.push(Problem::UnclearNever.at(line));
        }
        parts.find_misspelt_comments();
        parts.keep_lock_service();
        parts
    }

    /// This comes last, since a remark may be about a worker whose line stands below it.
    fn find_misspelt_comments(&mut self) {
        for remark in &self.remarks {
            let meant = misspelt_comment(&remark.text)
                .or_else(|| is_misspelt_worker_line(remark, &self.workers).then_some(WORKER));
            let mistake = meant.map(|words| Problem::MisspeltComment(words).at(remark.line));
            self.comment_mistakes.extend(mistake);
        }
    }

    /// A script that uses the lock service's `:token` keeps that service, as stored scripts expect.
    /// There, `-- takes the lock` is a remark.
    fn keep_lock_service(&mut self) {
        let token_line = self.roles.iter().find_map(|role| service_token_line(&role.statements));
        if let Some(line) = token_line
            && self.has_lock_statement()
            && !self.has_no_lock
            && self.token_line.is_none()
        {
            self.clock_mistakes.push(Problem::TokenWithoutService.at(line));
            for statement in self.roles.iter_mut().flat_map(|role| &mut role.statements) {
                statement.takes_lock = false;
            }
        }
    }

    pub(crate) fn has_lock_statement(&self) -> bool {
        self.roles.iter().flat_map(|role| &role.statements).any(|statement| statement.takes_lock)
    }

    fn current_statements(&mut self) -> &mut Vec<Statement> {
        match (self.current, self.roles.last_mut()) {
            (Part::Setup, _) | (Part::Script, None) => &mut self.setup,
            (Part::Script, Some(role)) => &mut role.statements,
            (Part::Result, _) => &mut self.result,
            (Part::Never, _) => &mut self.never,
        }
    }

    fn end_statement(&mut self) {
        if self.open_tokens.is_empty() {
            return;
        }
        let mut tokens = take(&mut self.open_tokens);
        if let Some(dialect) = self.dialect {
            tokens = dump::adapted(tokens, dialect, self.current == Part::Setup);
        }
        if tokens.is_empty() {
            self.open_marks.clear();
            return;
        }
        if self.dialect == Some(Dialect::Postgresql)
            && (tokens[0].is("PREPARE") || defines_routine(&tokens))
        {
            self.allow_parameters(&mut tokens);
        }
        let mut statement = match self.dialect {
            Some(dialect) => Statement::in_dialect(tokens, dialect, &mut self.mistakes),
            None => Statement::new(tokens, &mut self.mistakes),
        };
        for mark in take(&mut self.open_marks) {
            mark.put_on(&mut statement);
        }
        if [Part::Result, Part::Never].contains(&self.current) && !is_query(&statement) {
            let comment = if self.current == Part::Result { RESULT } else { NEVER };
            self.mistakes.push(Problem::NoQuery(comment).at(statement.line()));
            return;
        }
        self.current_statements().push(statement);
    }

    /// In this statement, `$1` is its own parameter, and no value that lacks a name.
    fn allow_parameters(&mut self, tokens: &mut [Token]) {
        for token in
            tokens.iter_mut().filter(|own| own.kind == Kind::Invalid && own.text.starts_with('$'))
        {
            token.kind = Kind::Verbatim;
            self.mistakes.retain(|mistake| {
                let is_about_it = matches!(&mistake.problem, Problem::Placeholder { written, .. } if *written == token.text);
                !is_about_it || mistake.line != token.line
            });
        }
    }

    /// Marks the statement that has ended or goes on on the comment's line. Returns whether there
    /// is one.
    fn mark(&mut self, mark: Mark, line: u32, semicolon_line: Option<u32>) -> bool {
        if self.open_tokens.last().is_some_and(|token| token.line == line) {
            self.open_marks.push(mark);
        } else if semicolon_line == Some(line)
            && let Some(statement) = self.current_statements().last_mut()
        {
            mark.put_on(statement);
        } else {
            return false;
        }
        true
    }

    fn add_comment(&mut self, comment: &Token, below: Below, semicolon_line: Option<u32>) {
        if is_comment(&comment.text, NO_LOCK) {
            self.has_no_lock = true;
        } else if is_comment(comment.text.trim_end().trim_end_matches([':', '：']), RESULT) {
            self.start_queries(Part::Result, comment.line);
        } else if is_comment(&comment.text, NEVER) {
            self.start_queries(Part::Never, comment.line);
        } else if let Some(workers) = workers(comment, self.dialect).transpose() {
            self.end_statement();
            if let Err(mistake) = self.add_workers(workers, comment.line) {
                self.has_faulty_worker = true;
                self.mistakes.push(mistake);
            }
        } else if let Some(length) = after_longest_pause(&comment.text) {
            self.longest_pause = duration(&length);
            if self.longest_pause.is_none() {
                self.clock_mistakes.push(Problem::PauseLength.at(comment.line));
            }
        } else if let Some(words) = near_comment(&comment.text, &[TAKES_LOCK]) {
            self.clock_mistakes.push(Problem::NearComment(words).at(comment.line));
        } else if let Some(words) = near_comment(&comment.text, &[NO_LOCK, ZERO_ROWS]) {
            self.comment_mistakes.push(Problem::NearComment(words).at(comment.line));
        } else if let Some(lookalike) = Lookalike::of(&comment.text) {
            let follows_statement = semicolon_line == Some(comment.line);
            match self.meaning_of(comment, lookalike, below, follows_statement) {
                Meaning::Heading => {
                    self.start_queries(Part::headed_by(lookalike.word), comment.line)
                }
                Meaning::Mistake(problem) => self.comment_mistakes.push(problem.at(comment.line)),
                Meaning::Remark => {}
            }
        } else if !comment.text.contains('\n') {
            self.remarks.push(comment.clone());
        }
    }

    fn meaning_of(
        &mut self,
        comment: &Token,
        lookalike: Lookalike,
        below: Below,
        follows_statement: bool,
    ) -> Meaning {
        let is_within_statement = !self.open_tokens.is_empty() && !is_bare_heading(&comment.text);
        // Right below `-- result`, a sentence describes that result.
        let describes_result =
            self.current == Part::Result && self.result.is_empty() && lookalike.is_sentence();
        let repeats_heading = self.current == Part::headed_by(lookalike.word);
        if is_within_statement || describes_result || repeats_heading {
            return Meaning::Remark;
        }
        match self.current_statements().last().filter(|_| follows_statement) {
            Some(statement) => lookalike.meaning_after(&statement.written, below),
            None => lookalike.meaning(below),
        }
    }

    fn start_queries(&mut self, part: Part, line: u32) {
        self.end_statement();
        self.current = part;
        self.first_queries_line.get_or_insert(line);
        if part == Part::Never {
            self.never_line.get_or_insert(line);
        }
    }

    fn add_workers(
        &mut self,
        workers: Result<Vec<Worker>, Mistake>,
        line: u32,
    ) -> Result<(), Mistake> {
        if self.first_queries_line.is_some() {
            return Err(Problem::LateWorker.at(line));
        }
        self.current = Part::Script;
        self.first_worker_line.get_or_insert(line);
        self.last_worker_line = line;
        let mut role = self.roles.pop_if(|role| role.statements.is_empty()).unwrap_or_default();
        role.line = line;
        role.workers.extend(workers.iter().flatten().map(|worker| worker.name.clone()));
        self.roles.push(role);
        for worker in workers? {
            if self.workers.iter().any(|other| other.name == worker.name) {
                return Err(Problem::Twice(worker.name).at(line));
            }
            if worker.values.contains_key(TOKEN) {
                self.token_line.get_or_insert(line);
            }
            self.workers.push(worker);
        }
        Ok(())
    }

    /// Without the right number of readable workers, it keeps none.
    pub(crate) fn check_workers(&mut self) {
        if let Some(line) = self.token_line
            && !self.has_no_lock
            && !self.has_lock_statement()
        {
            self.mistakes.push(Problem::TokenIsTaken.at(line));
            self.has_faulty_worker = true;
        }
        let count = self.workers.len();
        if self.has_faulty_worker {
            self.workers.clear();
        } else if !WORKERS.contains(&count) {
            let mut problems = self.comment_mistakes.iter().map(|mistake| &mistake.problem);
            if !problems.any(|problem| *problem == Problem::MisspeltComment(WORKER)) {
                self.mistakes.push(Problem::WorkerCount(count).at(self.last_worker_line.max(1)));
            }
            self.workers.clear();
        }
        // The setup is one thing anyway.
        self.setup
            .retain(|statement| !matches!(statement.purpose, Purpose::Begin | Purpose::Commit));
    }
}

/// The line on which these statements use a `:token` that none of them has returned before.
fn service_token_line(statements: &[Statement]) -> Option<u32> {
    let first_use = statements.iter().position(|statement| statement.uses_value(TOKEN))?;
    let is_returned = statements[..first_use]
        .iter()
        .any(|earlier| earlier.names(TOKEN) && (earlier.has("SELECT") || earlier.has("RETURNING")));
    (!is_returned).then(|| statements[first_use].line())
}

/// One that we don't run has its own mistake.
fn is_query(statement: &Statement) -> bool {
    statement.purpose == Purpose::Other
        || statement.written[0].is_any(&["SELECT", "WITH", "VALUES"])
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn after_delimiter_a_semicolon_outside_a_body_ends_a_statement() {
        for (text, count) in [
            ("SET NAMES utf8mb4; USE shop; DROP PROCEDURE IF EXISTS p", 3),
            (
                "CREATE PROCEDURE p() BEGIN BEGIN SELECT end; END; IF a THEN DO 1; END IF; END; DO 2;",
                2,
            ),
            ("CREATE TRIGGER g BEFORE INSERT ON t FOR EACH ROW SET NEW.n = 1; DO 2", 2),
            ("CREATE TRIGGER g BEFORE INSERT ON t FOR EACH ROW IF a THEN DO 1; DO 2; END IF", 1),
            ("CREATE EVENT e ON SCHEDULE EVERY 1 DAY DO BEGIN DO 1; DO 2; END", 1),
            ("WHILE @n DO SET @n = 0; END WHILE", 1),
        ] {
            let parts =
                Parts::in_dialect(&format!("DELIMITER //\n{text} //"), Some(Dialect::Mysql));
            assert_eq!(parts.setup.len(), count, "{text}");
        }
    }
}
