//! Sets the tables up, has SQLite compile every statement, and collects all mistakes on the way.

use super::{
    contents::{table_names, times_for},
    database::Database,
    schema::Schema,
    text::sqlite_text,
};
use crate::{
    rule::{
        limit::Halt,
        plan::{Access, Description, Plan, Query, positions, request_values},
    },
    script::{
        comment::{NEVER, RESULT},
        file::{Exercise, Lock, Script},
        mistake::{Mistake, Problem},
        statement::{Purpose, Statement},
        value::{NOW, TOKEN},
    },
};
use std::{collections::BTreeSet, time::Duration};

/// The functions that a statement may call. They're in every build of SQLite, and always give the
/// same result.
const FUNCTIONS: [&str; 23] = [
    "abs",
    "avg",
    "coalesce",
    "concat",
    "count",
    "group_concat",
    "hex",
    "if",
    "ifnull",
    "iif",
    "length",
    "like",
    "lower",
    "max",
    "min",
    "nullif",
    "printf",
    "replace",
    "round",
    "substr",
    "sum",
    "upper",
    "zeroblob",
];

/// Leaves the exercise's tables in the database, which has to be empty, after the migration of
/// `answer` or of the exercise's own script.
pub(crate) fn compile<'s>(
    database: &mut dyn Database,
    exercise: &'s Exercise,
    answer: Option<&'s Script>,
) -> Result<(Schema, Plan<'s>), Halt> {
    let script = answer.unwrap_or(&exercise.script);
    let mut compiler = Compiler {
        database,
        exercise,
        schema: Schema::default(),
        mistakes: exercise.mistakes.iter().chain(&script.mistakes).cloned().collect(),
        has_all_tables: true,
        is_answer: answer.is_some(),
    };
    for statement in exercise.setup.iter().chain(&script.migration) {
        compiler.run_once(statement)?;
    }
    compiler.schema.mark_parents();
    let mut queries = Vec::new();
    for role in 0..script.roles.len() {
        queries.extend(compiler.queries(script, role)?);
    }
    if let Some(answer) = answer {
        compiler.mistakes.extend(missing_comment(exercise, answer));
    } else if queries.iter().any(|query| query.reads_clock) {
        compiler.mistakes.extend_from_slice(&exercise.clock_mistakes);
    }
    let own_mistakes = compiler.mistakes.len();
    compiler.check_queries(&exercise.result, RESULT)?;
    compiler.check_queries(&exercise.never, NEVER)?;
    if answer.is_some() {
        for mistake in &mut compiler.mistakes[own_mistakes..] {
            mistake.is_in_exercise = true;
        }
    }
    Mistake::any(compiler.mistakes)?;
    Ok((compiler.schema, Plan::new(exercise, script, queries)))
}

/// The mistake of an answer that leaves open who runs what, or which statement takes the lock or ends the job.
fn missing_comment(exercise: &Exercise, answer: &Script) -> Option<Mistake> {
    let line = answer.statements.first().map_or(1, Statement::line);
    let lacks_roles = exercise.script.roles.len() > 1 && answer.roles.len() == 1;
    let mut workers = exercise.workers.iter();
    if let Some(worker) = workers.find(|worker| lacks_roles || answer.role_of(worker).is_none()) {
        return Some(Problem::MissingRole(worker.name.clone()).at(line));
    }
    let has_idle_role = answer.roles.iter().any(|role| role.statements.is_empty());
    if exercise.script.can_end_job() && !answer.can_end_job() && !has_idle_role {
        return Some(Problem::MissingJobEnd.at(line));
    }
    let has_mark = answer.statements.iter().any(|statement| statement.takes_lock);
    (exercise.lock == Lock::Statement && !has_mark).then(|| Problem::MissingLockStatement.at(line))
}

struct Compiler<'c> {
    database: &'c mut dyn Database,
    exercise: &'c Exercise,
    schema: Schema,
    mistakes: Vec<Mistake>,
    /// Once a definition has failed, a missing table or column is no mistake of its own.
    has_all_tables: bool,
    is_answer: bool,
}

impl Compiler<'_> {
    /// Notes a mistake, and passes a limit on.
    fn note(&mut self, halt: Halt) -> Result<(), Halt> {
        match halt {
            Halt::Mistake(mistake) => {
                let is_about_name =
                    matches!(mistake.problem, Problem::UnknownColumn(_) | Problem::UnknownTable(_));
                if self.has_all_tables || !is_about_name {
                    self.mistakes.push(mistake);
                }
                Ok(())
            }
            Halt::Limit(..) => {
                Mistake::any(self.mistakes.clone())?;
                Err(halt)
            }
        }
    }

    /// Runs a statement that has no values but `:now`, and can't be rejected.
    fn run_once(&mut self, statement: &Statement) -> Result<(), Halt> {
        // Without workers, the script is taken for a part of the setup.
        let has_values = if self.exercise.workers.is_empty() {
            statement.values().any(|value| value.text != NOW)
        } else {
            !self.check_values(statement, &BTreeSet::new())
        };
        let is_runnable = if statement.purpose == Purpose::Rows {
            self.describe(statement)?.is_some()
        } else {
            !statement.is_faulty
        };
        if is_runnable && !has_values && self.run(statement)? {
            self.schema.apply(statement);
        } else if statement.purpose != Purpose::Rows {
            self.has_all_tables = false;
        }
        Ok(())
    }

    /// Returns whether it has worked.
    fn run(&mut self, statement: &Statement) -> Result<bool, Halt> {
        for text in statement.for_sqlite() {
            if let Err(failure) = self.database.run(&text, &times_for(statement, Duration::ZERO)) {
                self.note(Halt::of(failure, Some(statement)))?;
                return Ok(false);
            }
        }
        Ok(true)
    }

    /// `None` if it has a mistake.
    fn describe(&mut self, statement: &Statement) -> Result<Option<Description>, Halt> {
        if statement.is_faulty {
            return Ok(None);
        }
        let tables = table_names(self.database)?;
        match self.database.describe(&sqlite_text(&statement.tokens)) {
            Ok(description) => {
                let refused = refused_accesses(statement, &description, &tables);
                let is_allowed = refused.is_empty();
                self.mistakes.extend(refused);
                Ok(is_allowed.then_some(description))
            }
            Err(failure) => {
                self.note(Halt::of(failure, Some(statement)))?;
                Ok(None)
            }
        }
    }

    /// Returns whether it uses only these values, and `:now`.
    fn check_values(&mut self, statement: &Statement, known: &BTreeSet<String>) -> bool {
        let before = self.mistakes.len();
        for value in
            statement.values().filter(|value| value.text != NOW && !known.contains(&value.text))
        {
            let problem = if value.text == TOKEN && !self.exercise.has_lock_service() {
                Problem::missing_token(self.exercise.lock == Lock::Statement)
            } else {
                Problem::UnknownValue(value.text.clone(), known.iter().cloned().collect())
            };
            self.mistakes.push(problem.at(value.line));
        }
        self.mistakes.len() == before
    }

    fn queries<'s>(&mut self, script: &'s Script, role: usize) -> Result<Vec<Query<'s>>, Halt> {
        let requested = request_values(self.exercise, script, role);
        let mut known = requested.clone();
        let mut knows_all_values = !self.exercise.workers.is_empty();
        let mut queries = Vec::new();
        for position in positions(script, role) {
            let statement = position.statement;
            if knows_all_values {
                self.check_values(statement, &known);
            }
            let Some(description) = self.describe(statement)? else {
                let may_return = statement.has("SELECT") || statement.has("RETURNING");
                knows_all_values &= !may_return && statement.purpose == Purpose::Rows;
                continue;
            };
            let mut query = Query::new(self.exercise, position, description, &requested);
            // A returned column of that name takes the place of our clock.
            query.uses_now &= !known.contains(NOW);
            query.reads_clock = query.uses_now;
            let columns = query.description.columns.iter().map(|column| column.to_lowercase());
            known.extend(columns.filter(|column| is_value_name(column)));
            self.check_hidden_values(&query, &queries, &requested);
            queries.push(query);
        }
        Ok(queries)
    }

    /// `SELECT id … WHERE id = :id` hides nothing. The runner checks that such a value stays the same.
    fn check_hidden_values(
        &mut self,
        query: &Query,
        earlier: &[Query],
        requested: &BTreeSet<String>,
    ) {
        for name in query.used_columns.intersection(requested) {
            if name == TOKEN && self.exercise.has_lock_service() {
                // In an answer, a comment can't change where the lock comes from.
                let mistake = if self.is_answer {
                    Problem::TokenIsTaken.at(query.line())
                } else {
                    query.token_mistake(earlier)
                };
                self.mistakes.push(mistake);
            } else if !query.statement.uses_value(name) {
                self.mistakes.push(Problem::HiddenValue(name.clone()).at(query.line()));
            }
        }
    }

    /// For those below `comment`.
    fn check_queries(&mut self, queries: &[Statement], comment: &'static str) -> Result<(), Halt> {
        for statement in queries {
            self.check_values(statement, &BTreeSet::new());
            if let Some(description) = self.describe(statement)?
                && description.writes()
            {
                self.mistakes.push(Problem::NoQuery(comment).at(statement.line()));
            }
        }
        Ok(())
    }
}

fn is_value_name(column: &str) -> bool {
    column.chars().all(|letter| letter.is_alphanumeric() || letter == '_')
}

/// Refuses functions that we haven't thought through, and tables that aren't the user's.
fn refused_accesses(
    statement: &Statement,
    description: &Description,
    tables: &[String],
) -> Vec<Mistake> {
    let mut mistakes = Vec::new();
    for access in &description.accesses {
        match access {
            Access::Function(name) if !FUNCTIONS.contains(&&**name) => {
                let call = format!("{}()", name.to_uppercase());
                mistakes.push(Problem::unsupported(&call).at(statement.line_of(name)));
            }
            Access::Read(table) | Access::Write(table)
                if !tables.iter().any(|own| own.eq_ignore_ascii_case(table))
                    && !statement.has("WITH") =>
            {
                mistakes.push(Problem::unsupported(table).at(statement.line_of(table)));
            }
            _ => {}
        }
    }
    mistakes
}
