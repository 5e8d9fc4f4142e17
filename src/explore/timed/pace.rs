//! How slow the clients of an example may be. The model lets them take any time, but an example in which nobody dawdles
//! says more about the design.

use crate::{
    explore::{model::World, scenario::Step},
    program::Op,
    sim::Task,
};

/// The strictest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Pace {
    /// Nobody is paused: a client that has started goes on at once, and a job takes as long as it says.
    Steady,
    /// No pause is as long as a lease, even of a client that holds none.
    Brief,
    Any,
}

impl Pace {
    /// The paces to try in this world, up to this one.
    pub(crate) fn and_stricter(self, world: &World) -> impl Iterator<Item = Self> + use<> {
        // Otherwise, an example needs pauses for its leases to expire.
        let has_short_pauses = world.rules.options.leases_outlast_pauses();
        let all = [Self::Steady, Self::Brief, Self::Any].into_iter();
        all.filter(move |pace| *pace <= self && (has_short_pauses || *pace == Self::Any))
    }
}

pub(crate) fn is_anybody_due(world: &World, state: &[u32]) -> bool {
    (0..world.rules.scenario.scripts.len()).any(|actor| is_due(world, state, actor))
}

/// Whether this actor has started, and only a pause or a slow message could keep it from its next move.
pub(crate) fn is_due(world: &World, state: &[u32], index: usize) -> bool {
    let scenario = world.rules.scenario;
    let actor = world.actor(state, index);
    if scenario.client(index).is_none()
        || !world.has_started(state, index)
        || !actor.client.machine.runs()
    {
        return false;
    }
    let is_sent = |task: &Task<_>| match task {
        Task::Arrive { request, line, .. } => {
            !request.copy && !request.forwarded && !is_delayed(&scenario.steps[*line])
        }
        _ => false,
    };
    let works =
        actor.sleeps || actor.pending.iter().any(|task| matches!(task, Task::EndJob { .. }));
    let has_request = match actor.next_op(scenario) {
        Some(Op::Do(step)) => match scenario.steps[step].acquires() {
            // A client that waits for a lock asks again whenever it likes, unless that uses up another lease.
            Some(lock) if scenario.steps[step].insists => {
                actor.has_waited && !world.service(state).part.leases.is_taken(lock)
            }
            _ => scenario.steps[step].action().is_some(),
        },
        Some(Op::Try(_) | Op::Check(_)) => true,
        Some(Op::Unless(..) | Op::Jump(_) | Op::Restart) | None => false,
    };
    actor.pending.iter().any(is_sent) || has_request && !works && !actor.waits(scenario)
}

fn is_delayed(step: &Step) -> bool {
    step.write().is_some_and(|write| write.travel.delay.is_some())
}
