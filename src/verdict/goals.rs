//! Checks a goal (`always Stock >= 0`) against a trace.

use crate::{
    ids::Value,
    sim::{Change, Event, EventId},
    time::Ms,
    timeline::ast::{Goal, Timeline},
};

/// When the goal was missed, and what its row held. For a `finally` goal, that's when the row got
/// its last value.
pub(crate) fn missed_goal(
    goal: &Goal,
    timeline: &Timeline,
    events: &[Event],
) -> Option<(Ms, Option<Value>)> {
    let holds = |value| goal.comparison.holds(value, &timeline.cast);
    let data = &timeline.stores.get(goal.store.index())?.data;
    let (mut since, mut value) = (Ms::ZERO, data.iter().find(|it| it.0 == goal.row).map(|it| it.1));
    for event in events {
        if goal.always && !holds(value) {
            break;
        }
        if let Some(new) = value_after(goal, event).filter(|new| *new != value) {
            (since, value) = (event.at, new);
        }
    }
    (!holds(value)).then_some((since, value))
}

/// The event that gave the goal's row this value at this time.
pub(super) fn blamed(
    goal: &Goal,
    (at, value): (Ms, Option<Value>),
    events: &[Event],
) -> Option<EventId> {
    events.iter().find(|it| it.at == at && value_after(goal, it) == Some(value)).map(|it| it.id)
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
