//! The timers that run in a state of the model: leases, jobs, waits and so on.
//!
//! The untimed model lets any timer end at any point. Two modules add the lengths: `graph` gives each timer a clock of
//! a timed automaton, and `example` gives the moves of one order their times.

use crate::{
    explore::{
        model::{Actor, Pending, World},
        scenario::Scenario,
    },
    ids::{LockId, StoreId},
    lease::Deadline,
    sim::{Request, Task},
    time::Ms,
};

/// Something that runs for a given time. Jobs and waits are identified by the index of their step.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) enum Timer {
    /// A lease, a lock delay, or the outage of a node.
    Lock(LockId, Deadline),
    /// The time from a store's check of a write until the store applies it.
    Gap(Delivery),
    /// The time that a gateway takes to forward a write.
    Forward(Delivery),
    Job(usize),
    Wait(usize),
    /// The time until a job's watchdog renews the lease.
    Renewal(usize),
    /// The time until the client with this index sees by its own clock that its lease is over.
    Belief(usize, LockId),
    /// The time for which the client with this index keeps its place in the lock's queue while it's silent.
    Place(usize, LockId),
}

impl Timer {
    /// The timer that has to end before this task happens.
    pub(crate) fn of_task(task: &Pending) -> Option<Self> {
        match task {
            Task::Apply { request, line, .. } => Some(Self::Gap(Delivery::new(*line, request))),
            Task::Arrive { request, line, .. } if request.forwarded => {
                Some(Self::Forward(Delivery::new(*line, request)))
            }
            Task::EndJob { line, .. } => Some(Self::Job(*line)),
            Task::RenewForJob(line) => Some(Self::Renewal(*line)),
            _ => None,
        }
    }

    /// The timer's length, if the text fixes it. The other lengths depend on the state.
    fn fixed_length(self, scenario: &Scenario) -> Option<Ms> {
        match self {
            Self::Gap(delivery) => {
                let store = &scenario.timeline.stores[delivery.store.index()];
                Some(store.gap?.value)
            }
            Self::Forward(delivery) => shortest_forwarding(scenario, delivery.store),
            Self::Job(step) => Some(scenario.steps[step].job()?.length.value),
            Self::Wait(step) => scenario.steps[step].wait(),
            Self::Renewal(step) => Some(scenario.steps[step].job()?.renewing?.value),
            Self::Lock(..) | Self::Belief(..) | Self::Place(..) => None,
        }
    }
}

/// One delivery of a write to a store. A duplicated write has two deliveries, each with its own timers.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Delivery {
    step: usize,
    is_copy: bool,
    store: StoreId,
}

impl Delivery {
    pub(crate) fn new(step: usize, request: &Request) -> Self {
        Self { step, is_copy: request.copy, store: request.store }
    }
}

/// A timer that has started and hasn't ended yet.
#[derive(Clone, Copy)]
pub(crate) struct RunningTimer {
    pub(crate) timer: Timer,
    /// The whole length, from the timer's start. A state of the model doesn't know how much of it is left.
    pub(crate) length: Ms,
}

/// The timers that run in this state. Equal states list them in the same order, which comparing zones relies on.
pub(crate) fn running_timers(world: &World, state: &[u32]) -> Vec<RunningTimer> {
    let scenario = world.rules.scenario;
    let service = &world.service(state).part;
    let mut running = Vec::new();

    for lock in scenario.locks() {
        for (deadline, length) in service.leases.deadlines(lock) {
            running.push(RunningTimer { timer: Timer::Lock(lock, deadline), length });
        }
    }

    for (client, lock, _) in service.queued() {
        let length = service.leases.settings(lock).map_or(Ms::ZERO, |settings| settings.lease);
        running.push(RunningTimer { timer: Timer::Place(client.index(), lock), length });
    }

    for index in 0..scenario.scripts.len() {
        add_timers_of_actor(scenario, world.actor(state, index), &mut running);
    }
    running
}

fn add_timers_of_actor(scenario: &Scenario, actor: &Actor, running: &mut Vec<RunningTimer>) {
    let of_tasks = actor.pending.iter().filter_map(Timer::of_task);
    for timer in of_tasks.chain(current_wait(scenario, actor)) {
        if let Some(length) = timer.fixed_length(scenario) {
            running.push(RunningTimer { timer, length });
        }
    }

    // Only a job that runs `while held` depends on when its client thinks that the lease ends.
    let stops_with = &scenario.scripts[actor.index].stops_with;
    for (lock, belief) in actor.client.machine.beliefs() {
        if belief.holds && stops_with.contains(&lock) {
            let timer = Timer::Belief(actor.index, lock);
            running.push(RunningTimer { timer, length: belief.until });
        }
    }
}

/// The `wait` that the actor is in the middle of.
fn current_wait(scenario: &Scenario, actor: &Actor) -> Option<Timer> {
    if !actor.sleeps {
        return None;
    }
    let step = actor.next_op(scenario)?.statement()?;
    Some(Timer::Wait(step))
}

/// How long the fastest gateway takes to forward a write to this store.
fn shortest_forwarding(scenario: &Scenario, target: StoreId) -> Option<Ms> {
    let stores = scenario.timeline.stores.iter();
    stores
        .zip(&scenario.forwards_after)
        .filter(|(gateway, _)| gateway.forwards.is_some_and(|forwards| forwards.to == target))
        .map(|(_, delay)| *delay)
        .min()
}

/// Whether the timer is one of those that are running.
pub(crate) fn is_running(timer: Timer, running: &[RunningTimer]) -> bool {
    running.iter().any(|other| other.timer == timer)
}
