//! Finds the order that tells a problem best. The shortest one often has a lease that expires for no reason.

use super::{
    example::{example, has_times},
    find::Way,
    model::{Choice, Kind, Move, World},
    pace::Pace,
    scenario::Step,
    search::{Marks, Model},
    timed::Timed,
};
use crate::{sim::Task, time::Ms};
use std::{
    cmp::Reverse,
    collections::{BTreeSet, BinaryHeap},
};

/// Beyond this many states or tries, the shortest order has to do.
const STATES_MAX: u32 = 2_000;
const TRIES_MAX: usize = 12;

/// How much a move asks of the reader, if `last` has made the one before it.
fn cost(world: &World, state: &[u32], next: Move, last: Option<usize>) -> u32 {
    let (scenario, leases) = (world.rules.scenario, &world.service(state).part.leases);
    let holder = |lock| leases.holder(Ms::ZERO, lock).map(|it| it.holder.index());
    let pending = |actor| world.actor(state, actor).pending.iter();
    let is_unopposed = scenario.locks().any(|lock| {
        holder(lock).is_none() && leases.last_holder(lock).map(|it| it.index()) == next.actor
    });
    let overruns = |step: usize, lock| {
        scenario.keeps_alive(step) != Some(lock)
            && scenario.steps[step].job().is_some_and(|it| it.length.value >= scenario.lease(lock))
    };
    let is_too_soon =
        |step| scenario.locks().any(|lock| holder(lock) == next.actor && overruns(step, lock));
    let is_plain_job =
        |step: usize| scenario.steps[step].job().is_some() && scenario.keeps_alive(step).is_none();
    let is_behind =
        (0..next.actor.unwrap_or(0)).flat_map(pending).any(|it| is_plain_job(it.line()));
    let waits_unseen = |index| {
        let actor = world.actor(state, index);
        world.rules.options.lasts() && actor.wants(scenario).is_some() && !actor.has_waited
    };
    let own = match next.kind {
        Kind::Step if next.loses_answer => 38,
        // Such a job hardly ever ends within its lease.
        Kind::Pending(..) if next.step.is_some_and(is_too_soon) => 100,
        // A job only ends before an earlier client's if that one is paused.
        Kind::Pending(..) if is_behind && next.step.is_some_and(is_plain_job) => 15,
        // An example should first show that the holder waits for another lock.
        Kind::Pass(lock, _) if holder(lock).is_some_and(waits_unseen) => 60,
        // A watchdog that fails, or a job that is too long, says more than a pause just before or after the job.
        Kind::Pass(lock, _)
            if holder(lock).is_some_and(|it| {
                pending(it)
                    .any(|it| matches!(it, Task::RenewForJob(_)) || overruns(it.line(), lock))
            }) =>
        {
            12
        }
        Kind::Pass(..) | Kind::Lapse(_) => 16,
        Kind::Fault(_) | Kind::Pending(_, Some(_)) => 30,
        // A client whose lease has expired wakes up after the next holder has begun.
        Kind::Step | Kind::Pending(..) if is_unopposed => 5,
        Kind::Step if scenario.locks().all(|lock| holder(lock) != next.actor) => 3,
        Kind::Step | Kind::Pending(..) | Kind::Hear | Kind::Notice(_) => 2,
    };
    let delays =
        (0..scenario.scripts.len()).flat_map(pending).any(|it| matches!(it, Task::Arrive { .. }));
    let takes_turns = next.actor.is_some() && next.actor != last;
    own + 3 * u32::from(takes_turns)
        + 2 * u32::from(delays && !matches!(next.kind, Kind::Pending(..)))
}

/// The end of an order that may become an example.
struct Candidate {
    /// A zone's number, and then a state of the world.
    state: Vec<u32>,
    /// Who has moved last.
    last: Option<usize>,
    /// Of its last move.
    marks: Marks,
    /// The candidate before it, and the choice between them.
    parent: Option<(usize, Choice)>,
}

/// Which orders are dropped on the way. Each step down this list makes a move much slower.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Pruning {
    Nothing,
    /// Those that don't fit the zones, which know only roughly when a watchdog has renewed.
    ByZones,
    /// Also those that an example can't give times.
    ByTimes,
}

/// The cheapest order with this mark that makes an example at this pace.
pub(super) fn simplest(world: &mut World, mark: Marks, pace: Pace) -> Option<Way> {
    // Timers are worth it where they rule out most orders.
    let has_timers =
        pace == Pace::Steady && world.rules.scenario.steps.iter().any(Step::takes_time);
    let pruning = if has_timers { Pruning::ByZones } else { Pruning::Nothing };
    world.ignore(!mark);
    let way = cheapest(&mut Timed::new(world, pace), mark, pace, pruning);
    world.ignore(0);
    way
}

/// An order with this mark, where the shortest ones make no example. A search keeps one way to each state, so a way
/// without times would hide those that have some.
pub(super) fn with_times(world: &mut World, mark: Marks) -> Option<Way> {
    world.ignore(!mark);
    let way = cheapest(&mut Timed::new(world, Pace::Any), mark, Pace::Any, Pruning::ByTimes);
    world.ignore(0);
    way
}

fn cheapest(timed: &mut Timed, mark: Marks, pace: Pace, pruning: Pruning) -> Option<Way> {
    let mut candidates =
        vec![Candidate { state: timed.start(), last: None, marks: 0, parent: None }];
    let mut queue = BinaryHeap::from([Reverse((0, 0))]);
    let mut visited = BTreeSet::new();
    let mut choices = Vec::new();
    let (mut count, mut tries) = (0, 0);
    while count < STATES_MAX && tries < TRIES_MAX {
        let Reverse((spent, index)) = queue.pop()?;
        let state = std::mem::take(&mut candidates[index].state);
        let Candidate { last, marks, .. } = candidates[index];
        let key = (state.clone(), last, marks & mark);
        if visited.contains(&key) {
            continue;
        }
        if pruning == Pruning::ByTimes && !has_times(timed.world, &way_to(&candidates, index), pace)
        {
            continue;
        }
        visited.insert(key);
        count += 1;
        let mut is_end = true;
        timed.actions(&state, &mut choices);
        for choice in choices.drain(..) {
            let mut after = state.clone();
            let moved = timed.world.next(&mut after[1..], choice);
            let Some(marks) = moved.filter(|_| after != state) else { continue };
            is_end = is_end && timed.is_fault(choice);
            if pruning != Pruning::Nothing {
                after.clone_from(&state);
                if timed.next(&mut after, choice).is_none() {
                    continue;
                }
            }
            let next = timed.world.move_of(choice);
            queue.push(Reverse((
                spent + cost(timed.world, &state[1..], next, last),
                candidates.len(),
            )));
            let parent = Some((index, choice));
            candidates.push(Candidate { state: after, last: next.actor.or(last), marks, parent });
        }
        if (marks | timed.marks(&state, is_end)) & mark != 0 {
            let choices = way_to(&candidates, index);
            let example = example(timed.world, &choices, pace, |marks| marks & mark != 0);
            if example.is_some() {
                return Some(Way { mark, choices, example });
            }
            tries += 1;
        }
    }
    None
}

fn way_to(candidates: &[Candidate], index: usize) -> Vec<Choice> {
    let back =
        std::iter::successors(candidates[index].parent, |(parent, _)| candidates[*parent].parent);
    let mut choices: Vec<_> = back.map(|(_, choice)| choice).collect();
    choices.reverse();
    choices
}
