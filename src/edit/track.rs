//! The part of a handle's range that still tells the same story, and the outcomes on it.

use super::{
    drag::{Followers, Handle, HandleKind},
    flip::{Flip, flips},
};
use crate::{
    run::{Run, without_expectations},
    sim::EventKind,
    time::Ms,
    timeline::{
        ast::{Action, Ask, AskKind, ClientFault, Statement, Timeline},
        grammar::{Parsed, parse_as_typed},
    },
    verdict::Outcome,
};

/// Where a reader may drag a handle. A timeline's clients ignore their answers, so beyond these limits a client
/// writes before it has asked for the lock, or although it was denied. That has outcomes too, but they mislead.
///
/// ```
/// use fencelab::{edit::{drag::{HandleKind, handles}, track::Track}, time::Ms, timeline::parse};
///
/// let parsed = parse("lock L  lease 10s\nstore S\n0s A acquire\n15s B acquire\n16s B write \"b\"");
/// let run = fencelab::run(&parsed.timeline);
/// let all = handles(&parsed.timeline, &run);
/// let lease = all.iter().find(|handle| handle.kind == HandleKind::LeaseEnd).unwrap();
/// // With a longer lease, B would be denied.
/// assert_eq!(Track::of(&parsed, &run, lease).last, Ms(15_000));
/// ```
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Track {
    /// The earliest position of the handle.
    pub first: Ms,
    /// Its latest position.
    pub last: Ms,
    /// The flip points between the two, in order.
    pub flips: Vec<Flip>,
    /// The lines that move with the handle.
    pub followers: Followers,
}

impl Track {
    /// The track of one of this run's handles.
    #[must_use]
    pub fn of(parsed: &Parsed, run: &Run, handle: &Handle) -> Self {
        let followers = Followers::of(&parsed.timeline, run, handle);
        let mut flips = flips(parsed, run, handle, &followers);
        let (mut first, mut last) = between_own_lines(&parsed.timeline, run, handle);
        last = last.min(last_crash_in_time(&parsed.timeline, run, handle).unwrap_or(last));
        let denials = ignored_denials(&parsed.timeline, run);
        let adds_denial = |value: Ms| {
            let moved = moved(parsed, handle, &followers, value);
            ignored_denials(&moved.timeline, &without_expectations(&moved.timeline)) > denials
        };
        let (earlier, later) =
            flips.split_at(flips.partition_point(|flip| flip.value <= handle.value));
        if let Some(flip) = earlier.iter().rfind(|flip| adds_denial(flip.value.minus(Ms(1)))) {
            first = first.max(flip.at);
        }
        if let Some(flip) = later.iter().find(|flip| adds_denial(flip.value)) {
            last = last.min(flip.at.minus(Ms(1)));
        }
        let (first, last) = (first.min(handle.at), last.max(handle.at));
        flips.retain(|flip| first < flip.at && flip.at <= last);
        Self { first, last, flips, followers }
    }

    /// Whether dragging makes the story end better or worse.
    #[must_use]
    pub fn is_worth_dragging(&self) -> bool {
        self.flips.iter().any(|flip| flip.before.impact() != flip.after.impact())
    }
}

fn moved(parsed: &Parsed, handle: &Handle, followers: &Followers, value: Ms) -> Parsed {
    parse_as_typed(&followers.edit(parsed, handle, value).apply(parsed.text()))
}

/// The handle's range. A line's time stays behind what that line builds on, and before what builds on it.
fn between_own_lines(timeline: &Timeline, run: &Run, handle: &Handle) -> (Ms, Ms) {
    let (mut first, mut last) = (handle.anchor.plus(handle.min), handle.anchor.plus(handle.max));
    let own = timeline.lines.iter().find(|line| line.number == handle.line);
    let Some(own) =
        own.filter(|line| handle.kind == HandleKind::Start && line.statement.subject().is_some())
    else {
        return (first, last);
    };
    for (line, start) in timeline.lines.iter().zip(&run.starts) {
        if line.statement.subject() != own.statement.subject() {
            continue;
        }
        if line.number < own.number && has_to_precede(&line.statement, &own.statement) {
            first = first.max(*start);
        } else if line.number > own.number && has_to_precede(&own.statement, &line.statement) {
            last = last.min(*start);
        }
    }
    (first, last)
}

/// The latest time of a crash that leaves a lock stuck. After the story's requests, it would only seem harmless.
fn last_crash_in_time(timeline: &Timeline, run: &Run, handle: &Handle) -> Option<Ms> {
    let own = timeline.lines.iter().find(|line| line.number == handle.line)?;
    let is_crash = matches!(own.statement, Statement::ClientFault(_, ClientFault::Crash { .. }));
    let is_stuck = matches!(run.outcome, Outcome::StuckLock { .. } | Outcome::Starved { .. });
    if handle.kind != HandleKind::Start || !is_crash || !is_stuck {
        return None;
    }
    let denial = run.events.iter().rfind(|event| matches!(event.kind, EventKind::Denied { .. }))?;
    Some(denial.at.minus(Ms(1)))
}

/// Whether two lines of one client make sense only in this order.
fn has_to_precede(earlier: &Statement, later: &Statement) -> bool {
    use Statement::{ClientFault as Fault, Do};
    match (earlier, later) {
        (Do(_, Action::Ask(Ask { kind: AskKind::Acquire, .. })), Do(..))
        | (Do(_, Action::Read { .. } | Action::Work(_)), Do(_, Action::Write(_)))
        | (Do(_, Action::Write(_)), Do(_, Action::Retry(_)))
        | (Fault(_, ClientFault::Partition { .. }), Fault(_, ClientFault::Heal)) => true,
        (Do(..), Fault(_, fault)) => matches!(fault, ClientFault::Crash { .. }),
        _ => false,
    }
}

/// How often a client is denied the lock, although it has a write that doesn't ask first. A job needs no such check,
/// since a denied client skips it.
fn ignored_denials(timeline: &Timeline, run: &Run) -> usize {
    let goes_on_regardless = |denied| {
        timeline.lines.iter().any(|line| matches!(line.statement, Statement::Do(client, Action::Write(_)) if client == denied))
    };
    let denials = run.events.iter().filter(|event| {
        matches!(event.kind, EventKind::Denied { client, .. } if goes_on_regardless(client))
    });
    denials.count()
}
