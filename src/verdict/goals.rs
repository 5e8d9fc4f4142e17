//! Checks a timeline's goals (`always Stock >= 0`) against a trace.

use crate::{
    ids::Value,
    sim::{Change, Event, EventId},
    time::Ms,
    timeline::ast::{FinalClaim, Goal, Timeline},
};

/// A goal that a run doesn't meet.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct MissedGoal {
    /// The goal.
    pub goal: Goal,
    /// What its row held instead.
    pub value: Option<Value>,
    /// When the row got that value.
    pub at: Ms,
    /// The event that wrote that value. `None` if the row has always been empty.
    pub event: Option<EventId>,
    /// An `expect` line asks for a value that misses the goal, as in a counterexample.
    pub is_expected: bool,
}

/// The goals that these events miss, in text order. A run that was `cut` has no end at which to check `finally`.
pub(crate) fn missed_goals(timeline: &Timeline, events: &[Event], cut: bool) -> Vec<MissedGoal> {
    let checked = timeline.goals.iter().filter(|goal| goal.always || !cut);
    checked.filter_map(|goal| check_goal(goal, timeline, events)).collect()
}

fn check_goal(goal: &Goal, timeline: &Timeline, events: &[Event]) -> Option<MissedGoal> {
    let holds = |value| goal.comparison.holds(value, &timeline.cast);
    let first_rows = &timeline.stores.get(goal.store.index())?.data;
    let mut value = first_rows.iter().find(|(row, _)| *row == goal.row).map(|(_, value)| *value);
    // A row's first value is set up by an event, too.
    let mut last_change = events
        .iter()
        .take_while(|event| event.at == Ms::ZERO)
        .find(|event| value_after(goal, event) == Some(value));
    for event in events {
        if goal.always && !holds(value) {
            break;
        }
        if let Some(new) = value_after(goal, event).filter(|new| *new != value) {
            value = new;
            last_change = Some(event);
        }
    }
    if holds(value) {
        return None;
    }

    let is_expected = timeline.expects.iter().any(|expect| match expect.kind {
        FinalClaim::Value(store, row, expected, _) => {
            store == goal.store && row == goal.row && !holds(expected)
        }
        _ => false,
    });
    Some(MissedGoal {
        goal: goal.clone(),
        value,
        at: last_change.map_or(Ms::ZERO, |event| event.at),
        event: last_change.map(|event| event.id),
        is_expected,
    })
}

/// What the goal's row holds after the event, if the event touches it.
fn value_after(goal: &Goal, event: &Event) -> Option<Option<Value>> {
    event.changes.iter().find_map(|change| match *change {
        Change::Row { store, row, state, .. } if (store, row) == (goal.store, goal.row) => {
            Some(state.value)
        }
        _ => None,
    })
}
