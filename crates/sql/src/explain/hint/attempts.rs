//! Finds out whether an order is wrong only because a counter of attempts has counted a takeover.
//!
//! The advice leaves that column unchecked, so it must never be offered for a balance. Only the
//! author can tell the two apart for sure, so the hint's sentence states its condition, too.

use super::Hint;
use crate::{
    explain::{example::Example, result_fix::leave_out},
    rule::{
        engine::Engine,
        judge::{Judge, Rule},
        plan::{Plan, Query},
        rows::{ColumnName, Rows},
    },
    script::{
        columns::{Assignment, assignments, inserted_table, where_clauses},
        lex::{Kind, Token},
        value::{TOKEN, Value},
    },
};

/// `time_columns` get times or random values, which can't stand below `-- result`.
pub(in crate::explain) fn counted_attempts(
    engine: &dyn Engine,
    judge: &Judge,
    example: &Example,
    time_columns: &[ColumnName],
) -> Option<Hint> {
    if [Rule::Never, Rule::EndedJob].contains(&example.rule) {
        return None;
    }
    let claims = claims(engine, judge);
    // A lost update leaves a counter too low, and a takeover too high.
    let (claim, counter) = claims.iter().find_map(|claim| {
        let mut columns = assignments_of(claim).map(|assignment| assignment.column);
        let counter = columns.find(|column| {
            only_counts_claims(engine.plan(), &claims, column)
                && sum(&example.result, column) > sum(&example.right, column)
        });
        Some((claim, counter?))
    })?;

    let mut columns = vec![counter];
    columns.extend(holder_columns(engine.plan(), &claims));
    columns.retain(|column| example.result.iter().any(|part| part.place_of(column).is_some()));
    let mut left_out = ColumnName::all(&example.tables);
    left_out.retain(|own| {
        columns.contains(&own.column.to_lowercase())
            && claims.iter().any(|claim| claim.names(&own.table))
    });
    // A new `-- result` would compare times exactly, and also the ids that a failed attempt uses up.
    if engine.exercise().result.is_empty() {
        left_out.extend_from_slice(time_columns);
        left_out.extend(inserted_ids(engine));
    }

    let fix = leave_out(engine, &left_out, &example.result, &example.right)?;
    Some(Hint::CountedAttempts { line: claim.line(), columns, fix })
}

/// The writes that take a job before its work is done, or that hand it back as a reaper does.
fn claims<'e>(engine: &dyn Engine<'e>, judge: &Judge) -> Vec<&'e Query<'e>> {
    let plan = engine.plan();
    let mut claims = Vec::new();
    for (worker, steps) in plan.steps_of.iter().enumerate() {
        let mut writing_steps = steps.clone().map(|step| plan.queries_of(step)).collect::<Vec<_>>();
        writing_steps.retain(|queries| queries.iter().any(|query| query.may_write));
        // A worker's last write is its work, and counting that twice is real harm.
        if !judge.only_cleans_up(worker) {
            writing_steps.pop();
            writing_steps.truncate(1);
        }
        claims.extend(writing_steps.into_iter().flatten().filter(|query| hands_over(plan, query)));
    }
    claims
}

/// Whether a write decides who has the job: some condition tests a state or a deadline that it sets,
/// or a number that it returns.
fn hands_over(plan: &Plan, write: &Query) -> bool {
    let code = plan.queries.iter().flat_map(|query| &query.code);
    let tested: Vec<&Token> = code.flat_map(|tokens| where_clauses(tokens)).flatten().collect();
    let sets_state = assignments_of(write).any(|assignment| {
        let is_fence = assignment.is_counter() || assignment.value_name() == Some(TOKEN);
        !is_fence && tested.iter().any(|token| token.name().as_ref() == Some(&assignment.column))
    });
    let returns_fence = tested
        .iter()
        .any(|token| token.kind == Kind::Value && write.used_columns.contains(&token.text));
    write.may_write && (write.takes_lock || sets_state || returns_fence)
}

/// Whether nothing but the claims computes this column, and those add 1. Any statement may reset it.
fn only_counts_claims(plan: &Plan, claims: &[&Query], column: &str) -> bool {
    is_only_set_by(plan, claims, column, |_, assignment| assignment.adds_one())
}

/// The columns in which claims record their worker, as with `locked_by = :me`.
fn holder_columns(plan: &Plan, claims: &[&Query]) -> Vec<String> {
    let is_from_request = |claim: &Query, assignment: &Assignment| {
        assignment.value_name().is_some_and(|name| claim.requested.contains(name))
    };
    let all = claims.iter().flat_map(|claim| assignments_of(claim));
    let mut columns: Vec<_> = all.map(|assignment| assignment.column).collect();
    columns.retain(|column| is_only_set_by(plan, claims, column, is_from_request));
    columns.sort();
    columns.dedup();
    columns
}

/// Whether some claim sets this column as `fits` says, and every other assignment to it is a constant.
fn is_only_set_by(
    plan: &Plan,
    claims: &[&Query],
    column: &str,
    fits: impl Fn(&Query, &Assignment) -> bool,
) -> bool {
    let mut is_set = false;
    for query in &plan.queries {
        let is_claim = claims.iter().any(|claim| std::ptr::eq(claim.statement, query.statement));
        for assignment in
            assignments_of(query).filter(|own| own.column == column && !own.is_constant())
        {
            if !is_claim || !fits(query, &assignment) {
                return false;
            }
            is_set = true;
        }
    }
    is_set
}

fn inserted_ids(engine: &dyn Engine) -> Vec<ColumnName> {
    let code = engine.plan().queries.iter().flat_map(|query| &query.code);
    let tables: Vec<_> = code.filter_map(|tokens| inserted_table(tokens)).collect();
    let mut ids = engine.generated_columns();
    ids.retain(|id| tables.contains(&id.table.to_lowercase()));
    ids
}

fn assignments_of<'q>(query: &'q Query) -> impl Iterator<Item = Assignment<'q>> {
    query.code.iter().flat_map(|tokens| assignments(tokens))
}

fn sum(result: &[Rows], column: &str) -> i128 {
    let cells = result.iter().flat_map(|part| part.cells(column));
    cells.map(|cell| if let Value::Integer(count) = cell { i128::from(*count) } else { 0 }).sum()
}
