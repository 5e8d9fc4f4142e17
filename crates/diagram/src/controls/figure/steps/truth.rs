//! Finds the steps of a case that are still true after a drag or a switch. A step is true while the same things happen
//! up to its event, in the same order and with the same results. Times count only for a step that names one.

use crate::{
    controls::Figure,
    story::{Story, policy},
};
use fencelab::{
    lease::Denied,
    sim::{Change, Event, EventId, EventKind},
    store::Policy,
    time::Ms,
    timeline::ast::{LockFault, StoreFault},
    verdict::Property,
};
use std::mem::discriminant;

/// For each step before the first one that may be untrue, its event in the run that the figure shows now.
pub(super) fn true_steps(figure: &Figure) -> Vec<EventId> {
    let Figure { original, story, setup, .. } = figure;
    if setup.steps.is_empty() || original.cast() != story.cast() {
        return Vec::new();
    }
    let named: Vec<&Event> = setup.steps.iter().filter_map(|id| original.run.event(*id)).collect();
    let old_events = original.run.events.iter().filter(|event| is_told(event, &named));
    let new_events = story.run.events.iter().filter(|event| is_told(event, &named));

    let mut steps = Vec::new();
    for (old, new) in old_events.zip(new_events) {
        if Fact::of(old, original) != Fact::of(new, story) {
            break;
        }
        if setup.steps.get(steps.len()) != Some(&old.id) {
            continue;
        }
        let has_moved = old.at != new.at || old.kind.until() != new.kind.until();
        if has_moved && setup.step_texts.get(steps.len()).is_some_and(|text| names_time(text)) {
            break;
        }
        steps.push(new.id);
    }
    steps
}

/// Events in the background belong to the story only if a step names one like them. Their consequences always do.
fn is_told(event: &Event, named: &[&Event]) -> bool {
    let is_alike = |step: &&Event| {
        discriminant(&step.kind) == discriminant(&event.kind)
            && step.kind.client() == event.kind.client()
            && is_background(step)
    };
    !is_background(event) || named.iter().any(is_alike)
}

fn is_background(event: &Event) -> bool {
    use EventKind::{BeliefEnded, LeaseExpired, Renewed};
    is_backup(event)
        || matches!(event.kind, LeaseExpired { .. } | BeliefEnded { .. } | Renewed { .. })
}

fn is_backup(event: &Event) -> bool {
    matches!(
        event.kind,
        EventKind::LockFault { fault: LockFault::Snapshot, .. }
            | EventKind::StoreFault { fault: StoreFault::Snapshot, .. }
    )
}

/// What a step may say about an event, apart from times.
#[derive(PartialEq)]
struct Fact {
    kind: EventKind,
    rows: Vec<Change>,
    is_without_lock: bool,
    /// For a restore of a lock, how many of the lock's events its backup has. A store's shows in its rows.
    backed_up: Option<usize>,
}

impl Fact {
    fn of(event: &Event, story: &Story) -> Self {
        let mut kind = without_times(event.kind);
        // An accepted write leaves its operation number or its key only in a store that checks those.
        if let EventKind::WriteAccepted { request } = &mut kind {
            let policy = policy(story.timeline(), request.store);
            request.operation = request.operation.filter(|_| policy == Policy::Operation);
            request.key = request.key.filter(|_| policy.keeps_keys());
        }

        let mut rows = event.changes.clone();
        rows.retain(|change| matches!(change, Change::Row { .. }));
        let is_without_lock = story
            .run
            .verdicts
            .iter()
            .filter(|verdict| verdict.property == Property::NonHolderWriteAccepted)
            .flat_map(|verdict| &verdict.violations)
            .any(|violation| violation.events.last() == Some(&event.id));
        Self { kind, rows, is_without_lock, backed_up: backed_up(event, story) }
    }
}

fn backed_up(restore: &Event, story: &Story) -> Option<usize> {
    let EventKind::LockFault { fault: LockFault::Restore { .. }, .. } = restore.kind else {
        return None;
    };
    let earlier = story.run.events[..restore.id.index()].iter().rev();
    let of_lock = earlier.filter(|event| event.kind.place() == restore.kind.place());
    let in_backup = of_lock.skip_while(|event| !is_backup(event));
    Some(in_backup.filter(|event| !is_background(event)).count())
}

/// Sets each time to zero, except "never".
fn without_times(mut kind: EventKind) -> EventKind {
    let end = match &mut kind {
        EventKind::Granted { grant, .. }
        | EventKind::ToldWrongly { grant, .. }
        | EventKind::Renewed { grant, .. } => {
            grant.granted_at = Ms::ZERO;
            &mut grant.expires_at
        }
        EventKind::Paused { until, .. }
        | EventKind::Crashed { until, .. }
        | EventKind::JobStarted { until, .. }
        | EventKind::Denied { reason: Denied::LockDelay { until }, .. } => until,
        EventKind::WriteSent { arrives_at, .. }
        | EventKind::WriteForwarded { arrives_at, .. }
        | EventKind::AskSent { arrives_at, .. } => arrives_at,
        _ => return kind,
    };
    if *end < Ms::MAX {
        *end = Ms::ZERO;
    }
    kind
}

/// Whether an author's sentence has a number with a unit of time, such as "19 s" or "第19秒".
fn names_time(sentence: &str) -> bool {
    const ENGLISH: [&str; 11] =
        ["ms", "s", "second", "seconds", "m", "min", "minute", "minutes", "h", "hour", "hours"];
    const CHINESE: [&str; 4] = ["毫秒", "秒", "分钟", "小时"];
    let after_digits = sentence.split(|sign: char| sign.is_ascii_digit()).skip(1);
    after_digits.map(str::trim_start).any(|rest| {
        let word = rest.split(|sign: char| !sign.is_ascii_alphabetic()).next().unwrap_or_default();
        ENGLISH.contains(&word) || CHINESE.iter().any(|unit| rest.starts_with(unit))
    })
}
