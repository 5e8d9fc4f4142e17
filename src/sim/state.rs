//! The state of a simulation: everything that decides what happens next.

use super::{
    ask::LockRequest,
    pending::{LineIndex, Pending, Task},
    request::Request,
    schedule::Schedule,
};
use crate::{
    client::Client,
    ids::{ClientId, LockId, StoreId},
    lease::{LeaseManager, LockImage},
    store::{FencedStore, Policy, StoreImage, StoreSettings},
    time::Ms,
    timeline::ast::{ClientSpec, LockFault, Peer, Statement, Timeline},
};
use litemap::LiteMap;
use std::{collections::VecDeque, hash::Hash};

/// What a client has missed since the start of the run. If that has changed, what the client had
/// begun is late, or lost.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Missed {
    /// How often it crashed.
    pub crashes: u32,
    /// How long it was paused since its last crash. Counted from the start of a pause.
    pub paused: Ms,
}

/// A client's requests to acquire a lock.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct Acquisition {
    /// The number of the latest one.
    pub(super) latest: u32,
    /// Whether the client was granted the lock; `None` while it waits for the answer.
    pub(super) granted: Option<bool>,
    /// The lines whose jobs wait for the answer, too.
    pub(super) jobs: Vec<LineIndex>,
}

/// Two simulations of one timeline that are in the same state continue in the same way. `I` is how
/// a recorder refers to events ([`super::Recorder::Id`]).
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct State<I: Copy + Eq + Hash> {
    pub(super) now: Ms,
    pub(super) pending: Pending<I>,
    pub(super) schedule: Schedule,
    pub(super) leases: LeaseManager,
    pub(super) clients: Vec<Client>,
    pub(super) stores: Vec<FencedStore>,
    /// What each paused client does when it resumes, in order.
    pub(super) deferred: Vec<VecDeque<Task<I>>>,
    /// By line: the lock service denied it, or hasn't granted anything yet. Its client doesn't
    /// write then.
    pub(super) told_no: Vec<bool>,
    /// Each queued client's latest request for the lock, with the line that joined the queue.
    pub(super) waiting: LiteMap<(ClientId, LockId), LockRequest<I>>,
    /// When each client went silent. Ignored once the client is back.
    pub(super) silent_since: LiteMap<ClientId, Ms>,
    /// Which client can't reach which lock or store, and whether the partition keeps its messages.
    pub(super) cut: LiteMap<(ClientId, Peer), bool>,
    /// Messages that a partition keeps, and when each would have arrived.
    pub(super) held_back: LiteMap<ClientId, Vec<(Ms, Task<I>)>>,
    /// How much longer each store takes.
    pub(super) slow: Vec<Ms>,
    /// When the latest write that each store forwarded arrives.
    pub(super) forwarded_until: Vec<Ms>,
    /// For stores that a gateway forwards to in order: until when they are busy. `None` for all
    /// others.
    pub(super) busy_until: Vec<Option<Ms>>,
    /// What each client has missed so far.
    pub(super) missed: Vec<Missed>,
    /// What each client knows about its requests to acquire a lock. Halves count as the whole lock.
    pub(super) acquisitions: LiteMap<(ClientId, LockId), Acquisition>,
    /// The jobs that clients are doing, by line: the event that started each, and the grant that its
    /// client knew of then.
    pub(super) jobs: LiteMap<(ClientId, LineIndex), (I, Option<u32>)>,
    /// Each client's last write request.
    pub(super) last_request: Vec<Option<Request>>,
    /// Number of writes sent so far.
    pub(super) writes: u32,
    /// Number of requests to acquire, renew or release a lock so far.
    pub(super) asks: u32,
    /// The locks that are split.
    pub(super) apart: Vec<LockId>,
    pub(super) lock_images: LiteMap<LockId, LockImage>,
    pub(super) store_images: LiteMap<StoreId, StoreImage>,
    /// All past states of the locks that will fail over.
    pub(super) lock_history: LiteMap<LockId, Vec<(Ms, LockImage)>>,
}

impl<I: Copy + Eq + Hash> State<I> {
    /// The state at the start of the run.
    pub(super) fn new(timeline: &Timeline) -> Self {
        let (schedule, due) = Schedule::new(timeline);
        let leases = lock_service(timeline);
        let stores = (0..).map(StoreId).take(timeline.stores.len());
        let (clients, count) = (timeline.cast.clients.len(), timeline.stores.len());
        let mut state = Self {
            now: Ms::ZERO,
            pending: Pending::default(),
            schedule,
            lock_history: histories(timeline, &leases),
            leases,
            clients: timeline.clients.iter().map(client).collect(),
            stores: stores.map(|id| store(timeline, id)).collect(),
            deferred: vec![VecDeque::new(); clients],
            told_no: vec![false; timeline.lines.len()],
            waiting: LiteMap::new(),
            silent_since: LiteMap::new(),
            cut: LiteMap::new(),
            held_back: LiteMap::new(),
            slow: vec![Ms::ZERO; count],
            forwarded_until: vec![Ms::ZERO; count],
            busy_until: sent_in_order(timeline),
            missed: vec![Missed::default(); clients],
            acquisitions: LiteMap::new(),
            jobs: LiteMap::new(),
            last_request: vec![None; clients],
            writes: 0,
            asks: 0,
            apart: Vec::new(),
            lock_images: LiteMap::new(),
            store_images: LiteMap::new(),
        };
        state.enqueue(due);
        state
    }

    pub(super) fn enqueue(&mut self, due: Vec<(LineIndex, Ms)>) {
        for (line, at) in due {
            self.pending.push(at, Task::Line(line));
        }
    }
}

pub(super) fn client(spec: &ClientSpec) -> Client {
    let mut client = Client::new(spec.clock);
    client.counts_from_request = spec.counts_from_request;
    client
}

/// For each store that a gateway forwards to in order, zero; `None` for all others.
fn sent_in_order(timeline: &Timeline) -> Vec<Option<Ms>> {
    let mut free = vec![None; timeline.stores.len()];
    let forwards = timeline.stores.iter().filter_map(|spec| spec.forwards);
    for forward in forwards.filter(|forward| forward.in_order) {
        if let Some(store) = free.get_mut(forward.to.index()) {
            *store = Some(Ms::ZERO);
        }
    }
    free
}

pub(super) fn lock_service(timeline: &Timeline) -> LeaseManager {
    let mut leases = LeaseManager::default();
    for (lock, spec) in (0..).map(LockId).zip(&timeline.locks) {
        leases.define(lock, spec.settings());
    }
    leases
}

/// The store at the start of the run.
pub(super) fn store(timeline: &Timeline, store: StoreId) -> FencedStore {
    let spec = timeline.stores.get(store.index());
    FencedStore::new(spec.map_or_else(|| StoreSettings::new(Policy::Any), |spec| spec.settings()))
}

/// The histories of the locks that will fail over. No other lock needs one.
pub(super) fn histories(
    timeline: &Timeline,
    leases: &LeaseManager,
) -> LiteMap<LockId, Vec<(Ms, LockImage)>> {
    let mut histories = LiteMap::new();
    for line in &timeline.lines {
        if let Statement::LockFault(lock, LockFault::Failover { .. }, _) = line.statement {
            histories.insert(lock, vec![(Ms::ZERO, leases.image(lock))]);
        }
    }
    histories
}
