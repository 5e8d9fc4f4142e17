//! What a client may still use at each point of its code. The model forgets the rest, so that more states are equal.

use super::step::Step;
use crate::{
    ids::{LockId, RowId, StoreId},
    program::{Condition, Op},
    timeline::ast::{Action, ReadHow, Timeline, Travel},
};

/// Something that a client remembers.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Need {
    /// The answer to its last request.
    Reply,
    /// The value of its last read.
    Value,
    /// What it last read from this row, or wrote to it.
    Row(StoreId, RowId),
    /// Its last write.
    LastWrite,
    /// Its latest grant of this whole lock.
    Grant(LockId),
}

/// What is needed before each instruction, and behind the last one.
pub(super) fn needs(
    code: &[Op],
    steps: &[Step],
    timeline: &Timeline,
    has_faults: bool,
) -> Vec<Vec<Need>> {
    let mut all = vec![Vec::new(); code.len() + 1];
    for (at, op) in code.iter().enumerate().rev() {
        let mut live = all[if let Op::Jump(to) = op { *to } else { at + 1 }].clone();
        let used = match op {
            Op::Jump(_) | Op::Restart => Vec::new(),
            Op::Unless(Condition::Reply(_), to) => [&all[*to][..], &[Need::Reply]].concat(),
            Op::Unless(_, to) => [&all[*to][..], &[Need::Value]].concat(),
            Op::Check(lock) => vec![Need::Grant(timeline.whole(*lock))],
            Op::Do(step) | Op::Try(step) => {
                let step = &steps[*step];
                // After a fault, a step may get no answer, and replace nothing.
                live.retain(|need| has_faults || !replaces(step, at, *need, timeline));
                let implied = step.implied.iter().map(|it| &steps[*it]);
                implied.chain([step]).flat_map(|it| uses(it, timeline)).flatten().collect()
            }
        };
        for need in used {
            if !live.contains(&need) {
                live.push(need);
            }
        }
        all[at] = live;
    }
    all
}

fn uses(step: &Step, timeline: &Timeline) -> [Option<Need>; 2] {
    let grant = |lock| Some(Need::Grant(timeline.whole(lock)));
    if let Some(write) = step.write() {
        return [grant(write.lock), write.from_read.then_some(Need::Row(write.store, write.row))];
    }
    let need = match step.action() {
        Some(Action::Ask(ask)) if step.acquires().is_none() => grant(ask.lock),
        Some(
            Action::Mint(lock)
            | Action::Check(lock)
            | Action::Raise { lock, .. }
            | Action::Read { lock, how: ReadHow::Fenced, .. },
        ) => grant(*lock),
        Some(Action::Work(job)) => job.lock.and_then(grant),
        Some(Action::Retry(_)) => Some(Need::LastWrite),
        Some(Action::Read { store, row, how: ReadHow::Cache, .. }) => Some(Need::Row(*store, *row)),
        _ => None,
    };
    [need, None]
}

/// Whether the client has a new one of these by its next instruction.
fn replaces(step: &Step, at: usize, need: Need, timeline: &Timeline) -> bool {
    match (need, step.action()) {
        (Need::Reply, Some(action)) => {
            !matches!(action, Action::Work(_) | Action::Pause(_) | Action::Retry(_))
        }
        (Need::Value, Some(Action::Read { .. })) | (Need::LastWrite, Some(Action::Write(_))) => {
            true
        }
        (_, Some(Action::Read { store, row, how: ReadHow::Plain, .. })) => {
            need == Need::Row(*store, *row)
        }
        (Need::Grant(lock), Some(Action::Ask(ask))) => {
            let is_sure =
                step.insists && step.awaited_at <= at + 1 && ask.travel == Travel::default();
            is_sure
                && ask.lock == lock
                && timeline.locks.iter().all(|it| it.half_of.is_none() && it.width.is_none())
        }
        _ => false,
    }
}
