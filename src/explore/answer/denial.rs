//! Finds clients that ask for a lock once, and do the same work whether or not they get it.

use crate::{
    explore::{
        findings::Caveat,
        model::{Choice, Kind, World},
        scenario::{Scenario, Step},
        timed::Transition,
    },
    ids::LockId,
    program::{Condition, Op, Reply},
    sim::EventKind,
    timeline::ast::AskKind,
};
use std::collections::{BTreeSet, HashSet};

/// Where a text ignores a denial.
pub(crate) struct UnguardedLines {
    /// The line that asks for the lock.
    pub(crate) request: u32,
    /// The first line that should run only with the lock.
    pub(crate) first: u32,
}

pub(crate) fn unguarded_lines(scenario: &Scenario) -> Vec<UnguardedLines> {
    let mut lines = Vec::new();
    for script in &scenario.scripts {
        for (place, op) in script.code.iter().enumerate() {
            let steps = unguarded_steps(scenario, &script.code, place);
            if let Some(&first) = steps.first()
                && let Some(request) = op.statement()
            {
                lines.push(UnguardedLines {
                    request: scenario.steps[request].line,
                    first: scenario.steps[first].line,
                });
            }
        }
    }
    lines
}

/// The first denial in this order after which its client writes or works as if it had the lock.
pub(super) fn ignored_denial(world: &mut World, path: &[Choice]) -> Option<Caveat> {
    let scenario = world.rules.scenario;
    let transitions = Transition::all(world, path)?;
    transitions.iter().enumerate().find_map(|(index, transition)| {
        let actor = transition.made.actor?;
        let client = scenario.client(actor)?;
        let request = &scenario.steps[transition.made.step?];
        let lock = request.acquires()?;
        // A worker that a queue turns away leaves no event.
        let is_denied = transition.events.is_empty() || transition.has(|kind| kind.denied().is_some());
        if transition.made.kind != Kind::Step || transition.made.loses_answer || !is_denied {
            return None;
        }

        let place = world.actor(&transition.before, actor).worker.at;
        let unguarded = unguarded_steps(scenario, &scenario.scripts[actor].code, place);
        let is_grant = |kind| {
            matches!(kind, EventKind::Granted { client: holder, lock: held, .. } if holder == client && held == lock)
        };
        let is_work = |kind| matches!(kind, EventKind::WriteSent { .. } | EventKind::JobStarted { .. });
        let goes_on = transitions[index..].iter().take_while(|later| !later.has(is_grant)).any(|later| {
            later.has(is_work) && later.made.step.is_some_and(|step| unguarded.contains(&step))
        });
        goes_on.then_some(Caveat::IgnoredDenial { client, line: request.line })
    })
}

/// The steps that follow the instruction at `place` after either answer. Empty unless that instruction asks for a lock
/// once, and a denial skips none of the writes and jobs that follow a grant.
fn unguarded_steps(scenario: &Scenario, code: &[Op], place: usize) -> BTreeSet<usize> {
    let request = code.get(place).and_then(Op::statement).map(|step| &scenario.steps[step]);
    let Some(lock) = request.filter(|step| !step.insists).and_then(Step::acquires) else {
        return BTreeSet::new();
    };
    let granted = steps_after(scenario, code, place, lock, Reply::Granted);
    let denied = steps_after(scenario, code, place, lock, Reply::Denied);

    let mut work = granted.clone();
    work.retain(|step| {
        scenario.steps[*step].write().is_some() || scenario.steps[*step].job().is_some()
    });
    if work.is_empty() || !work.is_subset(&denied) {
        return BTreeSet::new();
    }
    &granted & &denied
}

/// The steps that can follow this answer to the request at `start`, until the lock is released or asked for again.
fn steps_after(
    scenario: &Scenario,
    code: &[Op],
    start: usize,
    lock: LockId,
    answer: Reply,
) -> BTreeSet<usize> {
    let mut steps = BTreeSet::new();
    let mut visited = HashSet::new();
    // Each place comes with whether the last reply was about this lock. A `check` or a `renew` repeats the answer.
    let mut pending = vec![(start + 1, true)];
    while let Some((place, is_about_lock)) = pending.pop() {
        if place >= code.len() || !visited.insert((place, is_about_lock)) {
            continue;
        }
        let next = place + 1;
        match code[place] {
            Op::Unless(Condition::Reply(wanted), target) if is_about_lock => {
                pending.push((if wanted == answer { next } else { target }, true));
            }
            Op::Unless(_, target) => {
                pending.extend([(next, is_about_lock), (target, is_about_lock)])
            }
            Op::Jump(target) => pending.push((target, is_about_lock)),
            Op::Check(checked) => pending.push((next, checked == lock)),
            Op::Restart => {}
            Op::Do(index) | Op::Try(index) => {
                let step = &scenario.steps[index];
                match step.ask().filter(|ask| ask.lock == lock) {
                    Some(ask) if ask.kind == AskKind::Renew => pending.push((next, true)),
                    Some(_) => {}
                    None => {
                        steps.insert(index);
                        pending.push((next, is_about_lock && step.takes_time()));
                    }
                }
            }
        }
    }
    steps
}
