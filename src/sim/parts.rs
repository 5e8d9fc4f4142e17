//! Runs one task at a time, for drivers that choose the order and keep the parts of a state apart. Time stays at zero,
//! so states that differ only in timing are equal.

use super::{
    ask::LockRequest,
    pending::{LineIndex, Pending, Task},
    record::Recorder,
    request::Request,
    schedule::Schedule,
    simulation::Simulation,
    state::{self, Acquisition, Missed, State},
    trace::EventId,
};
use crate::{
    client::Client,
    ids::{ClientId, LockId, StoreId},
    lease::{LeaseManager, LockImage},
    store::{FencedStore, StoreImage},
    time::Ms,
    timeline::ast::{Peer, Timeline},
};
use litemap::LiteMap;
use std::mem::{swap, take};

/// All that the simulation knows of one client.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct ClientPart {
    pub(crate) machine: Client,
    pub(crate) last_request: Option<Request>,
    missed: Missed,
    cut: Vec<(Peer, bool)>,
    held_back: Vec<(Ms, Task<EventId>)>,
    acquisitions: Vec<(LockId, Acquisition)>,
    jobs: Vec<(LineIndex, (EventId, Option<u32>))>,
}

impl ClientPart {
    /// The client at the start of a run.
    pub(crate) fn new(timeline: &Timeline, client: ClientId) -> Self {
        let machine = timeline.clients.get(client.index()).map(state::client).unwrap_or_default();
        Self { machine, ..Self::default() }
    }

    /// Whether it has asked for this whole lock, and has no answer yet.
    pub(crate) fn waits_for(&self, lock: LockId) -> bool {
        self.acquisitions.iter().any(|(it, asked)| *it == lock && asked.granted.is_none())
    }

    /// Whether it's doing the job of this line.
    pub(crate) fn works_on(&self, line: LineIndex) -> bool {
        self.jobs.iter().any(|(it, _)| *it == line)
    }

    pub(crate) fn is_cut_off(&self, peer: Peer) -> bool {
        self.cut.iter().any(|(it, _)| *it == peer)
    }

    /// Whether a partition keeps some of its messages.
    pub(crate) fn holds_back(&self) -> bool {
        !self.held_back.is_empty()
    }

    /// Forgets the numbers of its requests to the lock service: none is on its way, and no answer.
    pub(crate) fn forget_asks(&mut self) {
        self.machine.forget_settled();
        // To a job, a granted lock is the same as one that nobody asked for.
        self.acquisitions.retain(|(_, it)| it.granted != Some(true));
        self.acquisitions.iter_mut().for_each(|(_, it)| it.latest = 0);
    }
}

/// The lock service.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct LockPart {
    pub(crate) leases: LeaseManager,
    pub(crate) snapshots: LiteMap<LockId, LockImage>,
    /// What replicas may know of each lock that can fail over. One that takes over knows the last entry.
    pub(crate) history: LiteMap<LockId, Vec<(Ms, LockImage)>>,
    apart: Vec<LockId>,
    waiting: LiteMap<(ClientId, LockId), LockRequest<EventId>>,
}

impl LockPart {
    /// The lock service at the start of a run.
    pub(crate) fn new(timeline: &Timeline) -> Self {
        let leases = state::lock_service(timeline);
        let history = state::histories(timeline, &leases);
        Self {
            leases,
            history,
            snapshots: LiteMap::new(),
            apart: Vec::new(),
            waiting: LiteMap::new(),
        }
    }

    /// Who has a place in which queue, and the line that took it.
    pub(crate) fn queued(&self) -> impl Iterator<Item = (ClientId, LockId, LineIndex)> {
        let all = self.waiting.iter().map(|(&(client, lock), it)| (client, lock, it.line));
        all.filter(|(client, lock, _)| self.leases.is_in_line(*client, *lock))
    }
}

/// All stores.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct StorePart {
    pub(crate) machines: Vec<FencedStore>,
    snapshots: LiteMap<StoreId, StoreImage>,
}

impl StorePart {
    /// The stores at the start of a run.
    pub(crate) fn new(timeline: &Timeline) -> Self {
        let stores = (0..).map(StoreId).take(timeline.stores.len());
        let machines = stores.map(|store| state::store(timeline, store)).collect();
        Self { machines, snapshots: LiteMap::new() }
    }
}

/// Runs single tasks. The caller swaps in the parts that a task is about, and swaps them back afterwards.
pub(crate) struct TaskRunner<'t, R: Recorder<Id = EventId>>(Simulation<'t, R>);

impl<'t, R: Recorder<Id = EventId>> TaskRunner<'t, R> {
    /// The recorder gets the rows that have a value from the start. For `slow_listeners`, hearing an answer is left
    /// for later, as if they were paused.
    pub(crate) fn new(timeline: &'t Timeline, recorder: R, slow_listeners: Vec<ClientId>) -> Self {
        let mut simulation = Simulation::new(timeline, recorder);
        let state = &mut simulation.state;
        (state.pending, state.schedule) = (Pending::default(), Schedule::default());
        (simulation.driver_time, simulation.slow_listeners) = (Some(Ms::ZERO), slow_listeners);
        Self(simulation)
    }

    pub(crate) fn swap_client(&mut self, client: ClientId, part: &mut ClientPart) {
        let (at, state) = (client.index(), &mut self.0.state);
        swap(&mut state.clients[at], &mut part.machine);
        swap(&mut state.last_request[at], &mut part.last_request);
        swap(&mut state.missed[at], &mut part.missed);
        swap_entries(&mut state.cut, client, &mut part.cut);
        swap_entries(&mut state.acquisitions, client, &mut part.acquisitions);
        swap_entries(&mut state.jobs, client, &mut part.jobs);
        swap(state.held_back.entry(client).or_default(), &mut part.held_back);
    }

    pub(crate) fn swap_lock(&mut self, part: &mut LockPart) {
        let state = &mut self.0.state;
        swap(&mut state.leases, &mut part.leases);
        swap(&mut state.lock_images, &mut part.snapshots);
        swap(&mut state.lock_history, &mut part.history);
        swap(&mut state.apart, &mut part.apart);
        swap(&mut state.waiting, &mut part.waiting);
    }

    pub(crate) fn swap_stores(&mut self, part: &mut StorePart) {
        let state = &mut self.0.state;
        // Each request sets it anew.
        state.stores.iter_mut().for_each(|store| store.set_holder(None));
        swap(&mut state.stores, &mut part.machines);
        swap(&mut state.store_images, &mut part.snapshots);
    }

    /// The numbers of the latest write, and of the latest request to the lock service.
    pub(crate) fn counters(&mut self) -> (&mut u32, &mut u32) {
        (&mut self.0.state.writes, &mut self.0.state.asks)
    }

    /// The true time from which clients' clocks make tokens.
    pub(crate) fn set_time(&mut self, time: Ms) {
        self.0.driver_time = Some(time);
    }

    pub(crate) fn recorder(&mut self) -> &mut R {
        &mut self.0.recorder
    }

    /// Runs a task, and what follows from it at once. Adds to `later` what clients have left to do, and the messages
    /// that are on their way. Deadlines aren't among these: the machines know them.
    pub(crate) fn run(&mut self, task: Task<EventId>, later: &mut Vec<Task<EventId>>) {
        let simulation = &mut self.0;
        match task {
            Task::LapsePlace { client, lock, .. } => simulation.lapse(client, lock),
            _ if task.listener().is_some() => {
                let slow = take(&mut simulation.slow_listeners);
                simulation.perform(task);
                simulation.slow_listeners = slow;
            }
            _ => simulation.perform(task),
        }
        while let Some((at, task)) = simulation.state.pending.pop() {
            match task {
                Task::ExpireLease(_) | Task::NextInLine(_) | Task::Notice(..) | Task::Line(_) => {
                    if at == Ms::ZERO {
                        simulation.perform(task);
                    }
                }
                Task::LapsePlace { .. } | Task::Resume(_) => {}
                _ => later.push(task),
            }
        }
        (simulation.events, simulation.work) = (0, 0);
        simulation.state.forget_run();
    }
}

/// Swaps one client's entries of a map with these.
fn swap_entries<K: Ord + Copy, V>(
    map: &mut LiteMap<(ClientId, K), V>,
    client: ClientId,
    entries: &mut Vec<(K, V)>,
) {
    let incoming = take(entries);
    while let Some(key) = { map.keys().find(|key| key.0 == client).copied() } {
        entries.extend(map.remove(&key).map(|value| (key.1, value)));
    }
    for (key, value) in incoming {
        map.insert((client, key), value);
    }
}

impl State<EventId> {
    /// Resets what belongs to no part. It names every field, so that a new one can't be overlooked.
    fn forget_run(&mut self) {
        let Self {
            // In the parts.
            leases: _,
            clients: _,
            stores: _,
            waiting: _,
            cut: _,
            held_back: _,
            missed: _,
            acquisitions: _,
            jobs: _,
            last_request: _,
            apart: _,
            lock_images: _,
            lock_history: _,
            store_images: _,
            // Set by the driver.
            writes: _,
            asks: _,
            // Unused without times and pauses.
            now: _,
            schedule: _,
            deferred: _,
            silent_since: _,
            slow: _,
            forwarded_until: _,
            busy_until: _,
            pending,
            told_no,
        } = self;
        pending.restart_count();
        told_no.fill(false);
    }
}
