//! Which steps a server may reject for a deadlock. It can pick any step that waits in the circle,
//! and not only the one that locks in a bad order.

use super::{
    locks::{Shaped, assigns_key, rows},
    shape::{Shape, Verb},
    term::{is_pinned, names_one_row},
};
use crate::embedded::schema::TableSchema;

/// What a step may wait for, in the table of this name. Workers' values decide which one it is.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Lock<'a> {
    Row(&'a str),
    /// MySQL locks a row's entry in a key apart from the row.
    KeyEntry(&'a str),
}

/// For each step: whether it can deadlock with other workers, who may be at any step.
pub(super) fn possible_victims(script: &[&[Shaped]]) -> Vec<bool> {
    let locks_by_step: Vec<_> = script.iter().map(|step| locks_of(step, script)).collect();
    let is_victim = |own: &Vec<Lock>| {
        let is_in_circle = (0..own.len())
            .any(|held| awaited_through(&own[held + 1..], &locks_by_step).contains(&own[held]));
        // A step that holds a shared lock and asks for more can queue behind one that holds nothing.
        let blocks_upgrade = script.iter().zip(&locks_by_step).any(|(other, locks)| {
            let holds_hidden_lock = other.len() > 1 && other.iter().any(takes_hidden_lock);
            holds_hidden_lock && locks.iter().any(|lock| own.contains(lock))
        });
        is_in_circle || blocks_upgrade
    };
    locks_by_step.iter().map(is_victim).collect()
}

/// These locks, and all that their holders may wait for in turn.
fn awaited_through<'a>(first: &[Lock<'a>], locks_by_step: &[Vec<Lock<'a>>]) -> Vec<Lock<'a>> {
    let mut awaited = first.to_vec();
    let mut place = 0;
    while let Some(&held) = awaited.get(place) {
        for locks in locks_by_step {
            for lock in locks.iter().skip_while(|lock| **lock != held) {
                if !awaited.contains(lock) {
                    awaited.push(*lock);
                }
            }
        }
        place += 1;
    }
    awaited
}

/// The locks of a step, in order.
fn locks_of<'a>(step: &[Shaped<'a>], script: &[&[Shaped]]) -> Vec<Lock<'a>> {
    let mut locks = Vec::new();
    let mut held = Vec::new();
    for &(query, shape) in step.iter().filter(|(query, _)| query.locks()) {
        let Some(table) = shape.table else { continue };
        let has_two_keys = uses_two_keys(table, script);
        for row in rows(shape) {
            // A new row without a key blocks nobody.
            let can_block = shape.verb != Verb::Insert
                || names_one_row(table, row.pins)
                || query.statement.allows_zero_rows;
            if can_block && !row.is_in(&held) {
                held.push(row);
                locks.extend(has_two_keys.then_some(Lock::KeyEntry(&table.name)));
                locks.push(Lock::Row(&table.name));
            }
        }
        if has_two_keys && (shape.verb == Verb::Delete || assigns_key(shape)) {
            locks.push(Lock::KeyEntry(&table.name));
        }
        if query.writes {
            locks.extend(table.foreign_keys.iter().map(|key| Lock::Row(&key.parent)));
        }
    }
    locks
}

/// If all locks go by one key, whoever holds a row also holds its entry.
fn uses_two_keys(table: &TableSchema, script: &[&[Shaped]]) -> bool {
    let is_named_by = |shape: &Shape, key: &[String]| {
        shape.table.is_some_and(|own| own.name == table.name)
            && shape.rows.iter().any(|pins| key.iter().all(|column| is_pinned(pins, column)))
    };
    let used = table.keys.iter().filter(|key| {
        let mut statements = script.iter().copied().flatten();
        statements.any(|(query, shape)| query.locks() && is_named_by(shape, key))
    });
    used.count() > 1
}

/// Whether it locks more than the row that it names: a parent, a key's new value, or a duplicate.
fn takes_hidden_lock(&(query, shape): &Shaped) -> bool {
    let has_parent = shape.table.is_some_and(|table| !table.foreign_keys.is_empty());
    let meets_duplicate = shape.verb == Verb::Insert && query.statement.allows_zero_rows;
    query.writes && (has_parent || assigns_key(shape) || meets_duplicate)
}
