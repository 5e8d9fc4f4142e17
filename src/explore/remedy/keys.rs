//! Gives writes idempotency keys, and has their stores check them. Two different operations must never get the same key,
//! since the store would drop the second one.

use super::draft::Draft;
use crate::{
    ids::Value,
    store::Policy,
    timeline::{Edit, ast::Write},
};

/// Writes share a key only if the text says that they're the same operation.
pub(super) fn for_repeats(draft: &Draft) -> Vec<Edit> {
    let mut edits = Vec::new();
    for (line, write) in unchecked_writes(draft) {
        if write.task.is_some() {
            edits.extend(set_key(draft, line, first_equal(draft, write)));
        } else if write.key.is_none() {
            // Workers and rounds that share a line would share its key.
            if draft.writes().filter(|(other, _)| *other == line).count() > 1 {
                return Vec::new();
            }
            edits.extend(set_key(draft, line, line));
        }
        edits.extend(check_keys(draft, write));
    }
    edits
}

/// Writes share a key if they make the same change to the same row, and a goal allows that change only once.
pub(super) fn for_equal_writes(draft: &Draft) -> Vec<Edit> {
    let mut edits = Vec::new();
    for (line, write) in unchecked_writes(draft).filter(|(_, write)| is_allowed_once(draft, write))
    {
        edits.extend(set_key(draft, line, first_equal(draft, write)));
        edits.extend(check_keys(draft, write));
    }
    edits
}

fn is_allowed_once(draft: &Draft, write: &Write) -> bool {
    let timeline = &draft.scenario().timeline;
    let start = timeline.stores[write.store.index()].data.iter().find(|(row, _)| *row == write.row);
    let start = start.map_or(0, |(_, value)| value.number());
    let twice = Value::Number(start.saturating_add(write.value.number().saturating_mul(2)));

    let mut own =
        timeline.goals.iter().filter(|goal| goal.store == write.store && goal.row == write.row);
    write.adds && own.any(|goal| !goal.comparison.holds(Some(twice), &timeline.cast))
}

/// The writes to stores that can check keys without giving up another check.
fn unchecked_writes(draft: &Draft) -> impl Iterator<Item = (u32, &Write)> {
    draft.writes().filter(|(_, write)| {
        let policy = draft.policy(write.store);
        policy.is_fence() || matches!(policy, Policy::Any | Policy::KeyOnce)
    })
}

/// The line of the first write that makes the same change for the same task.
fn first_equal(draft: &Draft, write: &Write) -> u32 {
    let change = |write: &Write| {
        (write.store, write.row, write.value, write.adds, write.task, write.undoing)
    };
    draft.writes().find(|(_, other)| change(other) == change(write)).map_or(0, |(line, _)| line)
}

/// The key is named after the line on which its operation first appears.
fn set_key(draft: &Draft, line: u32, first_line: u32) -> Option<Edit> {
    let option = format!("key \"op-{}\"", first_line + 1);
    draft
        .replace(line, &["key", "*"], &format!(" {option}"))
        .or_else(|| draft.append(line, &option))
}

fn check_keys(draft: &Draft, write: &Write) -> Option<Edit> {
    let policy = if draft.policy(write.store).is_fence() { Policy::Keyed } else { Policy::KeyOnce };
    draft.set_policy(write.store, policy)
}
