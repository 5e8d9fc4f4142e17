//! The list's rules about locks: a write names one row by its key, and a transaction reads what it
//! holds. Then a server runs each of our steps as if it were alone.

use super::{
    Doubts, deadlock,
    shape::{Shape, Verb},
    term::{Pin, names_one_row},
};
use crate::{
    embedded::schema::TableSchema,
    explain::doubt::DoubtKind,
    rule::plan::{Access, Plan, Query},
};

/// A query with its shape.
pub(super) type Shaped<'a> = (&'a Query<'a>, &'a Shape<'a>);

/// A row that a statement names.
#[derive(Clone, Copy)]
pub(super) struct Row<'a> {
    table: &'a TableSchema,
    pub(super) pins: &'a [Pin],
}

impl Row<'_> {
    pub(super) fn is_in(self, rows: &[Self]) -> bool {
        rows.iter().any(|other| {
            let shared: Vec<_> =
                self.pins.iter().filter(|pin| other.pins.contains(pin)).cloned().collect();
            self.table.name == other.table.name && names_one_row(self.table, &shared)
        })
    }
}

pub(super) fn rows<'a>(shape: &'a Shape) -> Vec<Row<'a>> {
    let Some(table) = shape.table else { return Vec::new() };
    shape.rows.iter().map(|pins| Row { table, pins }).collect()
}

pub(super) fn inspect(plan: &Plan, shapes: &[Shape], doubts: &mut Doubts) {
    let all: Vec<Shaped> = plan.queries.iter().zip(shapes).collect();
    for &(query, shape) in &all {
        let written = shape.table.filter(|_| query.writes && !shape.combines_rows);
        let foreign_key = written.and_then(|table| foreign_key_doubt(table, shapes));
        for kind in foreign_key.into_iter().chain(about_lock(query, shape, shapes)) {
            doubts.add_unlisted(kind.at(query.line()));
        }
        // SQLite gives the id of a deleted row to the next one, and no server does.
        if shape.generates_id && shape.table.is_some_and(|table| deletes_from(shapes, &table.name))
        {
            doubts.add_difference(DoubtKind::GeneratedId.at(query.line()));
        }
    }
    for transaction in all.chunk_by(|(one, _), (next, _)| one.transaction == next.transaction) {
        if transaction[0].0.transaction.is_some() {
            inspect_transaction(transaction, doubts);
        }
    }
    let steps: Vec<&[Shaped]> = plan.steps.iter().map(|step| &all[step.clone()]).collect();
    for (step, is_victim) in plan.steps.iter().zip(deadlock::possible_victims(&steps)) {
        if !is_victim {
            continue;
        }
        let first = &plan.queries[step.start];
        doubts.deadlock_line.get_or_insert(first.line());
        let mut earlier = plan.queries[..step.start].iter();
        if let Some(write) = earlier.find(|query| query.writes && query.role == first.role) {
            doubts.add_unlisted(DoubtKind::Deadlock(write.line()).at(first.line()));
        }
    }
}

/// The doubt about a write or a `FOR UPDATE`.
fn about_lock(query: &Query, shape: &Shape, script: &[Shape]) -> Option<DoubtKind> {
    if !query.writes && !query.statement.has("FOR UPDATE") {
        return None;
    }
    if shape.combines_rows || shape.verb == Verb::Unknown && has_subquery(query) {
        return Some(DoubtKind::NotAtomic);
    }
    let table = shape.table?;
    let is_inserted = on_table(script, &table.name).any(is_insert);
    if is_inserted && deletes_from(script, &table.name) {
        return Some(DoubtKind::NewRows);
    }
    if shape.verb == Verb::Insert {
        return None;
    }
    let mut stable_pins = shape.rows.concat();
    stable_pins.retain(|pin| !assigns(script, &table.name, &pin.column));
    if names_one_row(table, &stable_pins) {
        return None;
    }
    let mut columns = shape.condition_columns.iter();
    let rows_change = is_inserted || columns.any(|column| assigns(script, &table.name, column));
    Some(if rows_change || shape.is_ordered {
        DoubtKind::NewRows
    } else {
        DoubtKind::NoKey(table.name.clone())
    })
}

/// For a statement whose shape we don't know.
fn has_subquery(query: &Query) -> bool {
    let accesses = &query.description.accesses;
    let selects = accesses.iter().filter(|access| **access == Access::Select).count();
    let reads = accesses.iter().any(|access| matches!(access, Access::Read(_)));
    // SQLite can copy or join a whole table without asking the authorizer.
    let pairs = query.statement.tokens.windows(2);
    let lists_of_tables =
        pairs.filter(|pair| pair[1].is("FROM") && !pair[0].is_any(&["DELETE", "DISTINCT"])).count();
    let own = usize::from(!query.writes);
    reads && selects > own || lists_of_tables > own
}

/// A foreign key is harmless while its parents stay, if the server enforces it.
fn foreign_key_doubt(table: &TableSchema, script: &[Shape]) -> Option<DoubtKind> {
    let loses_parents =
        table.foreign_keys.iter().any(|key| key.is_inline || removes_keys(script, &key.parent));
    let loses_children = table.is_parent && removes_keys(script, &table.name);
    (loses_parents || loses_children)
        .then(|| DoubtKind::TableOption(table.name.clone(), "REFERENCES".to_owned()))
}

fn on_table<'a>(script: &'a [Shape], name: &'a str) -> impl Iterator<Item = &'a Shape<'a>> {
    script.iter().filter(move |shape| shape.table.is_some_and(|table| table.name == name))
}

fn is_insert(shape: &Shape) -> bool {
    [Verb::Insert, Verb::Upsert].contains(&shape.verb)
}

fn deletes_from(script: &[Shape], table: &str) -> bool {
    on_table(script, table).any(|shape| shape.verb == Verb::Delete)
}

fn assigns(script: &[Shape], table: &str, column: &String) -> bool {
    on_table(script, table).any(|shape| shape.assigned.contains(column))
}

pub(super) fn assigns_key(shape: &Shape) -> bool {
    shape.table.is_some_and(|table| shape.assigned.iter().any(|column| table.is_in_key(column)))
}

fn removes_keys(script: &[Shape], table: &str) -> bool {
    deletes_from(script, table) || on_table(script, table).any(assigns_key)
}

/// MySQL takes a snapshot at a transaction's first plain read. Later ones see a row as it is now
/// only if the transaction held it then.
fn inspect_transaction(statements: &[Shaped], doubts: &mut Doubts) {
    let locks = statements.iter().filter(|(query, _)| query.locks()).count();
    let mut held = Vec::new();
    let mut held_at_snapshot = None;
    let mut has_locked = false;
    for &(query, shape) in statements {
        let own_rows = rows(shape);
        if !query.locks() {
            if shape.table.is_none() && !shape.combines_rows && shape.verb == Verb::Select {
                continue;
            }
            let visible = &held[..*held_at_snapshot.get_or_insert(held.len())];
            let is_held = !shape.combines_rows && own_rows.iter().any(|row| row.is_in(visible));
            if has_locked && !is_held {
                doubts.add_unlisted(DoubtKind::UnlockedRead.at(query.line()));
            }
            continue;
        }
        has_locked = true;
        // An `INSERT` that changes no row has met one, which stays. But it doesn't hold it.
        let may_miss =
            query.statement.allows_zero_rows && !own_rows.iter().all(|row| row.is_in(&held));
        if may_miss && locks > 1 && shape.verb != Verb::Insert {
            doubts.add_unlisted(DoubtKind::ZeroRows.at(query.line()));
        }
        if !may_miss && own_rows.len() == 1 {
            held.extend(own_rows);
        }
    }
}
