//! What the model points out to the search: a violated property, and a few other things.

use super::search::Marks;
use crate::{
    lease::Denied,
    run::Run,
    sim::{Event, EventKind},
    time::Ms,
    timeline::{Parsed, ast::Property},
    verdict::{Starved, deadlock, locks_out, starved},
};

/// A store's check locks out the holder.
pub(super) const LOCKED_OUT: Marks = 1 << 16;
/// A client can never get its lock: there's no token left.
pub(super) const NO_TOKEN: Marks = 1 << 17;
/// A goal is violated.
pub(super) const GOAL: Marks = 1 << 18;
/// Each of several clients waits for a lock that the next one holds.
pub(super) const DEADLOCK: Marks = 1 << 19;
/// A write reaches its store after another client was granted the lock.
pub(super) const LATE: Marks = 1 << 20;
/// A client gets an answer for which the timeline has no lines.
pub(super) const OPEN: Marks = 1 << 21;
/// A client releases a lock that another one holds. Only a game or a claim about that looks for an example.
pub(super) const FOREIGN_RELEASE: Marks = 1 << 22;
/// A client waits for ever for a lock that never expires.
pub(super) const STUCK: Marks = 1 << 23;

/// Clients wait in vain. That's harm in a program, which says that they wait. A timeline's clients may back off.
pub(super) const WAITING: Marks = NO_TOKEN | DEADLOCK | STUCK;

/// What somebody would have to repair.
pub(super) const HARM: Marks = of(Property::AcknowledgedWriteLost)
    | of(Property::EffectDoubled)
    | of(Property::Oversold)
    | of(Property::PartialEffect)
    | of(Property::JobRanTwice)
    | of(Property::StaleReadServed)
    | LOCKED_OUT;

pub(super) const fn of(property: Property) -> Marks {
    1 << property as u32
}

/// These marks if the condition holds.
pub(super) fn when(condition: bool, marks: Marks) -> Marks {
    if condition { marks } else { 0 }
}

/// Each of these marks on its own.
pub(super) fn each(marks: Marks) -> impl Iterator<Item = Marks> {
    (0..Marks::BITS).map(|bit| 1 << bit).filter(move |mark| marks & mark != 0)
}

/// What an event shows by itself.
pub(super) fn of_event(event: &Event) -> Marks {
    let is_foreign =
        matches!(event.kind, EventKind::Released { client, holder, .. } if client != holder);
    when(event.kind.denied() == Some(Denied::NoTokenLeft), NO_TOKEN)
        | when(is_foreign, FOREIGN_RELEASE)
}

/// What the simulator finds in a timeline's own run.
pub(super) fn of_run(parsed: &Parsed, run: &Run) -> Marks {
    let (timeline, events) = (&parsed.timeline, &run.events);
    let is_for_ever =
        |starved: Starved| timeline.locks[starved.wait.lock.index()].lease.value == Ms::FOREVER;
    let violated = run.verdicts.iter().filter(|it| !it.holds());
    violated.fold(0, |all, it| all | of(it.property))
        | when(locks_out(events), LOCKED_OUT)
        | events.iter().fold(0, |all, it| all | of_event(it))
        | when(!run.missed_goals.is_empty(), GOAL)
        | when(deadlock(timeline, events).is_some(), DEADLOCK)
        | when(starved(timeline, events).is_some_and(is_for_ever), STUCK)
}
