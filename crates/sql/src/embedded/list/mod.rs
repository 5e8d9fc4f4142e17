//! The list of what SQLite, PostgreSQL and MySQL do alike. Only a script on it is called safe.
//!
//! Its grammar is small on purpose: whatever `shape`, `select`, `write` and `expression` don't know
//! is off the list.
//! `locks` and `deadlock` have the rules about keys and transactions, and `watch` those that depend
//! on the rows.

mod deadlock;
mod expression;
mod locks;
mod parser;
mod reading;
mod select;
mod shape;
mod term;
mod watch;
mod write;

pub(crate) use watch::Watch;

use super::schema::Schema;
use crate::{
    explain::doubt::{Doubt, DoubtKind},
    rule::plan::{Plan, Query},
    script::{
        file::Exercise,
        statement::Statement,
        value::{NOW, TOKEN},
        worker::Worker,
    },
};
use parser::{Context, KnownValue, KnownValues};
use shape::Shape;
use std::iter;
use term::Type;

/// The first doubts about a script.
#[derive(Default)]
pub(crate) struct Doubts {
    /// What keeps it off the list.
    pub(crate) unlisted: Option<Doubt>,
    /// What SQLite computes, and a server wouldn't. So no order shows that it's broken, either.
    pub(crate) difference: Option<Doubt>,
    /// The first of those that the exercise accepts. They're in neither of the other two.
    pub(crate) accepted: Option<Doubt>,
    /// The first line of a step that a server may reject for a deadlock.
    pub(crate) deadlock_line: Option<u32>,
    accepted_subjects: Vec<String>,
}

impl Doubts {
    fn is_accepted(&self, doubt: &Doubt) -> bool {
        self.accepted_subjects.iter().any(|subject| *subject == doubt.kind.subject())
    }

    fn add_unlisted(&mut self, doubt: Doubt) {
        if self.is_accepted(&doubt) {
            self.accepted.get_or_insert(doubt);
        } else if self.unlisted.as_ref().is_none_or(|first| doubt.line < first.line) {
            self.unlisted = Some(doubt);
        }
    }

    fn add_difference(&mut self, doubt: Doubt) {
        if self.is_accepted(&doubt) {
            self.accepted.get_or_insert(doubt);
            return;
        }
        // It says more than that a word of its line is unknown.
        self.unlisted.take_if(|first| {
            first.line == doubt.line && matches!(first.kind, DoubtKind::Unlisted(_))
        });
        self.add_unlisted(doubt.clone());
        self.difference.get_or_insert(doubt);
    }

    fn add_from(&mut self, shape: &Shape, line: u32) {
        for kind in &shape.facts.unlisted {
            self.add_unlisted(kind.clone().at(line));
        }
        for kind in &shape.facts.differences {
            self.add_difference(kind.clone().at(line));
        }
    }
}

/// Compares a script with the list, as far as that's possible without rows. The queries that judge
/// it count only if it's the exercise's own script.
pub(crate) fn inspect<'w>(
    exercise: &Exercise,
    schema: &'w Schema,
    plan: &'w Plan,
    is_own_script: bool,
) -> Watch<'w> {
    let values = request_values(exercise, iter::empty());
    let mut context = Context { schema, values, generating: Vec::new() };
    // A statement can use the ids that a later one generates for another worker.
    let inserts =
        shapes(exercise, plan, context.clone()).into_iter().filter(|shape| shape.generates_id);
    context.generating =
        inserts.filter_map(|shape| shape.table).map(|table| &*table.name).collect();
    let shapes = shapes(exercise, plan, context.clone());
    let mut doubts =
        Doubts { accepted_subjects: exercise.accepted_doubts.clone(), ..Doubts::default() };
    locks::inspect(plan, &shapes, &mut doubts);
    for (query, shape) in plan.queries.iter().zip(&shapes) {
        doubts.add_from(shape, query.line());
    }
    if is_own_script {
        for statement in &exercise.never {
            doubts.add_from(&Shape::of(statement, &context), statement.line());
        }
        for statement in &exercise.result {
            inspect_result(statement, &context, &mut doubts);
        }
    }
    for (query, shape) in plan.queries.iter().zip(&shapes) {
        if is_id_in_result(exercise, query, shape) || is_id_copy_read(exercise, shape) {
            doubts.add_unlisted(DoubtKind::GeneratedId.at(query.line()));
        }
    }
    Watch::new(schema, plan, shapes, doubts)
}

/// Those of these workers, and those that we give them.
fn request_values<'w>(
    exercise: &Exercise,
    workers: impl Iterator<Item = &'w Worker>,
) -> KnownValues {
    let mut values = KnownValues::new();
    for (name, value) in workers.flat_map(|worker| &worker.values) {
        let own = Type::of(value);
        let known =
            values.entry(name.clone()).or_insert(KnownValue { kind: Type::Null, source: 0 });
        known.kind = known.kind.common(&own).unwrap_or_else(|| Type::Other(format!(":{name}")));
    }
    values.entry(NOW.to_owned()).or_insert(KnownValue { kind: Type::Whole, source: 1 });
    if exercise.has_lock_service() {
        values.insert(TOKEN.to_owned(), KnownValue { kind: Type::Whole, source: 0 });
    }
    values
}

fn shapes<'s>(exercise: &Exercise, plan: &Plan, mut context: Context<'s>) -> Vec<Shape<'s>> {
    let mut shapes = Vec::new();
    for (place, query) in plan.queries.iter().enumerate() {
        if place == 0 || plan.queries[place - 1].role != query.role {
            let workers = exercise.workers.iter().zip(&plan.steps_of);
            let own = workers.filter(|(_, steps)| {
                plan.steps.get(steps.start).is_some_and(|step| step.start == place)
            });
            context.values = request_values(exercise, own.map(|(worker, _)| worker));
        }
        if let Some(now) = context.values.get_mut(NOW).filter(|_| query.uses_now) {
            // Each reading may differ, so it counts as a value that this statement has returned.
            now.source = place + 1;
        }
        let shape = Shape::of(query.statement, &context);
        for name in &query.used_columns {
            // A request's value stays what it is.
            let is_requested = context.values.get(name).is_some_and(|known| known.source == 0);
            let source = if is_requested { 0 } else { place + 1 };
            context
                .values
                .insert(name.clone(), KnownValue { kind: shape.returned_type(name), source });
        }
        shapes.push(shape);
    }
    shapes
}

/// A result is computed alike for both sides of the comparison, so nearly anything may stand in
/// it. But a column that a server sets to its time has none here, and our ids have no gaps.
fn inspect_result(statement: &Statement, context: &Context, doubts: &mut Doubts) {
    for table in context.schema.tables.iter().filter(|table| statement.names(&table.name)) {
        for column in table.columns.iter().filter(|column| statement.names(&column.name)) {
            if column.has_clock {
                doubts.add_unlisted(DoubtKind::Clock(column.name.clone()).at(statement.line()));
            }
        }
    }
}

/// Whether a transaction generates an id that the result shows. A lower id can commit last.
fn is_id_in_result(exercise: &Exercise, query: &Query, shape: &Shape) -> bool {
    let Some(table) = shape.table.filter(|_| shape.generates_id && query.transaction.is_some())
    else {
        return false;
    };
    let mut ids = table.columns.iter().filter(|column| column.numbers_rows);
    let mut queries = exercise.result.iter().filter(|result| result.names(&table.name));
    exercise.result.is_empty()
        || ids.any(|id| queries.any(|result| result.names(&id.name) || result.has_star()))
}

/// Whether it stores a generated id in a column that somebody reads. A server may generate another.
fn is_id_copy_read(exercise: &Exercise, shape: &Shape) -> bool {
    let Some(table) = shape.table else { return false };
    shape.facts.id_copies.iter().any(|column| {
        let mut all =
            exercise.script.statements.iter().chain(&exercise.result).chain(&exercise.never);
        exercise.result.is_empty()
            || all.any(|statement| {
                let is_read = !statement.written[0].is("INSERT") || statement.has("SELECT");
                is_read
                    && statement.names(&table.name)
                    && (statement.names(column) || statement.has_star())
            })
    })
}
