//! Finds the order that tells a problem best. The shortest one often has a lease that expires for no reason.

use super::{
    example::example,
    find::Way,
    intern::Interned,
    model::{Choice, Kind, Move, World},
    search::{Marks, Model},
};
use crate::{sim::Task, time::Ms};
use std::{cmp::Reverse, collections::BinaryHeap};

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
    let own = match next.kind {
        Kind::Step if next.loses_answer => 30,
        // Such a job hardly ever ends within its lease.
        Kind::Pending(..) if next.step.is_some_and(is_too_soon) => 100,
        // A job only ends before an earlier client's if that one is paused.
        Kind::Pending(..) if is_behind && next.step.is_some_and(is_plain_job) => 15,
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

/// The cheapest order with this mark that makes an example.
pub(super) fn simplest(world: &mut World, mark: Marks) -> Option<Way> {
    // Each candidate: its state, who moved last, its marks, and the candidate and the choice that led to it.
    let mut candidates = vec![(world.start(), None, 0, None::<(usize, Choice)>)];
    let (mut cheapest, mut choices) = (BinaryHeap::from([Reverse((0, 0))]), Vec::new());
    let (mut visited, mut count, mut tries) = (Interned::default(), 0, 0);
    while count < STATES_MAX && tries < TRIES_MAX {
        let Reverse((spent, index)) = cheapest.pop()?;
        let (state, last, marks) =
            (std::mem::take(&mut candidates[index].0), candidates[index].1, candidates[index].2);
        if visited.number((state.clone(), last, marks & mark)) < count {
            continue;
        }
        count += 1;
        world.actions(&state, &mut choices);
        if (marks | world.marks(&state, choices.is_empty())) & mark != 0 {
            let back = std::iter::successors(candidates[index].3, |it| candidates[it.0].3);
            let mut choices: Vec<_> = back.map(|it| it.1).collect();
            choices.reverse();
            if let Some(text) = example(world, &choices, |it| it & mark != 0) {
                return Some(Way { mark, choices, text });
            }
            tries += 1;
        }
        for choice in choices.drain(..) {
            let (next, mut after) = (world.move_of(choice), state.clone());
            if let Some(marks) = world.next(&mut after, choice).filter(|_| after != state) {
                cheapest.push(Reverse((spent + cost(world, &state, next, last), candidates.len())));
                candidates.push((after, next.actor.or(last), marks, Some((index, choice))));
            }
        }
    }
    None
}
