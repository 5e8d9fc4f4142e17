//! Writes a schedule's times into a step's statement. The model runs each message of a step as a transition of its own,
//! while a timeline has one line for them all, such as `A write "a" delay 12s reply lost`.

use super::{
    path::{Path, TransitionId},
    schedule::Schedule,
};
use crate::{
    explore::{
        model::{Kind, Mishap, Pending},
        scenario::{given, travel_of},
    },
    ids::{KeyId, LockId},
    sim::{EventKind, Task},
    time::Ms,
    timeline::ast::{Action, ClientFault, LockFault, Statement},
};

/// The statement of the step that begins with this transition.
pub(super) fn timed_statement(schedule: &Schedule, id: TransitionId, step: usize) -> Statement {
    let Schedule { path, times, timing } = schedule;
    let mut statement = path.scenario().steps[step].statement.clone();

    match &mut statement {
        Statement::Do(_, action) => set_delays(schedule, id, step, action),
        Statement::ClientFault(client, ClientFault::Crash { length, .. }) => {
            let is_restart = |kind| kind == EventKind::Restarted { client: *client };
            let restart = path.find_from(id, |later| later.has(is_restart));
            length.value = times.between(id, restart);
        }
        Statement::LockFault(lock, LockFault::Failover { losing, .. }, _)
            if !timing.keeps_lag || *losing == Ms::ZERO =>
        {
            *losing = lag(schedule, id, *lock);
        }
        _ => {}
    }
    statement
}

/// How far the replica has to lag behind to lose what it loses in the path.
fn lag(schedule: &Schedule, failover: TransitionId, lock: LockId) -> Ms {
    let first_lost = schedule.path.first_lost(failover, lock);
    if first_lost == failover {
        return Ms::ZERO;
    }
    let margin = schedule.timing.spacing.max(Ms(1));
    schedule.times.between(first_lost, failover).plus(margin)
}

/// Gives an action the delays and the fault that its messages have in the path.
fn set_delays(schedule: &Schedule, begins: TransitionId, step: usize, action: &mut Action) {
    let path = schedule.path;
    let delay = |from, to| {
        let delay = schedule.times.between(from, to);
        (delay > Ms::ZERO).then(|| given(delay))
    };
    let happens = |is_wanted| task_happens(path, begins, step, is_wanted);

    // After `check then`, the write is sent with a transition of its own.
    let sent = happens(|task| matches!(task, Task::GuardedWrite(..))).unwrap_or(begins);
    let arrives = happens(|task| arrival_of(task) == Some(Arrival::Original)).unwrap_or(sent);
    let copy_arrives = happens(|task| arrival_of(task) == Some(Arrival::Copy));
    let answered = happens(|task| matches!(task, Task::Answer { .. }));

    match action {
        Action::CheckThenWrite(guarded) | Action::RenewThenWrite(guarded) => {
            guarded.gap = delay(begins, sent);
        }
        Action::Write(write) => write.key = write.key.filter(|key| is_key_shown(path, *key, step)),
        Action::Ask(ask) => ask.reply_delay = answered.and_then(|answer| delay(arrives, answer)),
        _ => {}
    }

    let Some(travel) = travel_of(action) else { return };
    travel.delay = delay(sent, arrives);
    travel.copy = copy_arrives.and_then(|copy| delay(arrives, copy)).or(travel.copy);
    match path.get(arrives).map(|arrival| arrival.made.kind) {
        Some(Kind::Pending(_, Some(Mishap::ReplyLost))) => travel.reply_lost = true,
        Some(Kind::Pending(_, Some(Mishap::Lost))) => {
            travel.lost = true;
            travel.reply_lost = false;
            travel.delay = None;
        }
        _ => {}
    }
}

/// The transition with which a step's wanted task happens, or the path's end if the task is still pending there. `None`
/// if the step has no such task.
fn task_happens(
    path: Path,
    begins: TransitionId,
    step: usize,
    is_wanted: fn(&Pending) -> bool,
) -> Option<TransitionId> {
    let is_own = |task: &Pending| task.line() == step && is_wanted(task);
    let found = path.find_from(begins, |later| later.task.as_ref().is_some_and(is_own));
    let is_still_pending =
        path.actor_after(path.last(), path.client(begins)?).pending.iter().any(is_own);
    (found < path.end() || is_still_pending).then_some(found)
}

#[derive(PartialEq, Eq)]
enum Arrival {
    Original,
    Copy,
}

/// Which delivery of a client's request the task is, if it's one.
fn arrival_of(task: &Pending) -> Option<Arrival> {
    let is_copy = match task {
        Task::Arrive { request, .. } if !request.forwarded => request.copy,
        Task::Ask(request) => request.copy,
        _ => return None,
    };
    Some(if is_copy { Arrival::Copy } else { Arrival::Original })
}

/// The explorer adds keys of its own to mark a retry. Such a key is left out if the path doesn't get to the retry.
fn is_key_shown(path: Path, key: KeyId, step: usize) -> bool {
    let scenario = path.scenario();
    let has_key =
        |other: usize| scenario.steps[other].write().is_some_and(|write| write.key == Some(key));
    let mut steps = path.transitions.iter().filter_map(|transition| transition.made.step);
    !scenario.retry_keys.contains(&key) || steps.any(|other| other != step && has_key(other))
}
