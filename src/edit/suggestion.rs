//! Suggests statements to add at a moment of a lane, based on the state at that moment.

mod words;

use crate::{
    Run,
    client::Belief,
    ids::{Cast, ClientId, LockId, RowId, StoreId},
    sim::{Event, EventKind, Moment, Place},
    store::Row,
    time::Ms,
    timeline::{
        ast::{LockFault, StoreFault, Timeline},
        grammar::Parsed,
        words::spell_name,
    },
};

/// A suggested statement, to be added with `edit::insert`.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Suggestion {
    /// Its kind.
    pub kind: SuggestionKind,
    /// The client that it's about. `None` for a new client, whose name is the first word of the
    /// statement.
    pub client: Option<ClientId>,
    /// The lock or store that it names, if there are several.
    pub about: Option<Place>,
    /// The statement in the timeline language, without a time.
    pub statement: String,
}

/// The kinds of suggestions.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum SuggestionKind {
    /// The client acquires a lock.
    Acquire,
    /// In a lock's lane: a new client acquires the lock.
    NewClientAcquires,
    /// The client does a job for 5 s.
    Work,
    /// The client renews its lease.
    Renew,
    /// The client releases the lock.
    Release,
    /// The client writes.
    Write,
    /// The client checks whether it still holds the lock, and then writes.
    CheckThenWrite,
    /// The client tells the store its token.
    Raise,
    /// The client reads.
    Read,
    /// The client sends its last write again.
    Retry,
    /// The client is paused for 5 s.
    Pause,
    /// The client crashes, and restarts 5 s later.
    Crash,
    /// The client can't reach any lock or store.
    Partition,
    /// The client can reach everything again.
    Heal,
    /// The client's clock jumps forward by 5 s.
    Clock,
    /// This fault happens to a lock.
    LockFault(LockFault),
    /// This fault happens to a store.
    StoreFault(StoreFault),
}

/// Maximum number of suggestions in a client's lane.
pub const SUGGESTIONS_MAX: usize = 12;

/// Maximum number of locks to acquire, and of stores to write to, suggested in a client's lane.
const CHOICES_MAX: usize = 2;

/// Length of suggested pauses, crashes, jobs and clock jumps.
const FIVE: Ms = Ms(5_000);

/// Suggestions for a lane at this moment, most useful first.
#[must_use]
pub fn suggestions(parsed: &Parsed, run: &Run, place: Place, at: Ms) -> Vec<Suggestion> {
    let past = run.events.partition_point(|event| event.at <= at);
    let scene = Scene {
        timeline: &parsed.timeline,
        past: run.events.get(..past).unwrap_or_default(),
        moment: &run.moment(at),
    };
    match place {
        Place::Client(client) => scene.of_client(client),
        Place::Lock(lock) => scene.of_lock(lock),
        Place::Store(store) => scene.of_store(store),
    }
}

/// The state at that moment.
pub(super) struct Scene<'a> {
    pub timeline: &'a Timeline,
    pub past: &'a [Event],
    pub moment: &'a Moment,
}

/// A name for a new client: the first letter that nothing else uses.
pub(super) fn free_letter(cast: &Cast) -> Option<String> {
    let is_free = |name: &String| {
        !cast.clients.contains(name) && !cast.locks.contains(name) && !cast.stores.contains(name)
    };
    ('A'..='Z').map(String::from).find(is_free)
}

impl Scene<'_> {
    fn of_client(&self, client: ClientId) -> Vec<Suggestion> {
        let name = &spell_name(self.timeline.cast.client(client).raw());
        let does = |kind, words: &str| Suggestion {
            kind,
            client: Some(client),
            about: None,
            statement: [name, " ", words].concat(),
        };
        let crashed = self.moment.crashed_until(client).is_some();
        let runs = !crashed && self.moment.paused_until(client).is_none();
        // A crashed client does nothing, and forgets what it was about to do.
        let granted = self.latest_grant(client).filter(|_| !crashed);
        let held = granted.filter(|(_, belief)| belief.holds);
        let asks = self.locks().filter(|lock| !crashed && !self.believes(client, *lock));
        let asks = asks.take(CHOICES_MAX).map(|lock| self.acquires(client, lock));
        let stores: Vec<StoreId> = self.stores().filter(|_| !crashed).take(CHOICES_MAX).collect();
        let first_store = stores.first().copied();
        let is_cut_off = self.is_cut_off(client);
        let someone = self.timeline.locks.len() + self.timeline.stores.len() > 0;

        let mut suggestions = Vec::new();
        if held.is_none() {
            suggestions.extend(asks.clone());
        }
        if is_cut_off {
            suggestions.push(does(SuggestionKind::Heal, "heal"));
        }
        // A client that has never had a lock writes without a token.
        let write_lock = granted.map_or(LockId(0), |(lock, _)| lock);
        let writes = stores.iter();
        suggestions.extend(writes.map(|store| self.writes(client, *store, write_lock)));
        if let Some(store) = first_store {
            if self.has_read(client, store) {
                let write = self.write_from_read(client, store, write_lock);
                suggestions.push(does(SuggestionKind::Write, &write));
            }
            suggestions
                .push(does(SuggestionKind::Read, &self.read(store, self.first_row_id(store))));
        }
        if runs {
            suggestions.push(does(SuggestionKind::Pause, "pause 5s"));
        }
        if let Some((lock, _)) = held {
            suggestions
                .push(does(SuggestionKind::Work, &self.with_lock("work 5s", " under ", lock)));
            suggestions.push(does(SuggestionKind::Renew, &self.with_lock("renew", " ", lock)));
            suggestions.push(does(SuggestionKind::Release, &self.with_lock("release", " ", lock)));
            suggestions.extend(asks);
        }
        if let (Some((lock, belief)), Some(store)) = (granted, first_store) {
            let write = self.write(client, store, lock);
            let guarded = ["check then ", &write, " after 2s"].concat();
            suggestions.push(does(SuggestionKind::CheckThenWrite, &guarded));
            if belief.holds && self.is_news(store, belief) {
                suggestions.push(does(SuggestionKind::Raise, &self.raise(store, lock)));
            }
        }
        if self.has_written(client) {
            suggestions.push(does(SuggestionKind::Retry, "retry"));
        }
        if someone && !is_cut_off {
            suggestions.push(does(SuggestionKind::Partition, "partition"));
        }
        if runs {
            suggestions.push(does(SuggestionKind::Crash, "crash 5s"));
        }
        suggestions.push(does(SuggestionKind::Clock, "clock +5s"));
        suggestions.truncate(SUGGESTIONS_MAX);
        suggestions
    }

    fn of_lock(&self, lock: LockId) -> Vec<Suggestion> {
        let whole = self.timeline.whole(lock);
        let mut suggestions = Vec::new();
        if self.locks().any(|it| it == lock) {
            suggestions.extend(self.new_client_acquires(lock));
        }
        if lock == whole {
            if self.moment.grant(lock).is_some() {
                suggestions.push(self.lock_fault(lock, LockFault::Revoke));
            }
            if self.timeline.locks.get(lock.index()).is_some_and(|spec| spec.nodes > 0) {
                let crash = LockFault::NodeCrash { node: 1, length: FIVE, keeps_lock: false };
                suggestions.push(self.lock_fault(lock, crash));
                suggestions
                    .push(self.lock_fault(lock, LockFault::NodeClock { node: 1, by_ms: 10_000 }));
                return suggestions;
            }
            suggestions
                .push(self.lock_fault(lock, LockFault::Failover { losing: FIVE, renewing: false }));
            if self.any(|kind| matches!(kind, EventKind::LockFault { lock: it, fault: LockFault::Snapshot } if *it == lock))
            {
                suggestions.push(self.lock_fault(lock, LockFault::Restore { bump: 0 }));
            }
            suggestions.push(self.lock_fault(lock, LockFault::Snapshot));
            suggestions.push(self.lock_fault(lock, LockFault::Reset));
        }
        if self.is_split(whole) {
            suggestions.push(self.lock_fault(whole, LockFault::Heal));
        } else if self.timeline.locks.iter().any(|it| it.half_of == Some(whole)) {
            suggestions.push(self.lock_fault(whole, LockFault::Split));
        }
        suggestions
    }

    fn of_store(&self, store: StoreId) -> Vec<Suggestion> {
        let Some(spec) = self.timeline.stores.get(store.index()) else { return Vec::new() };
        let mut suggestions = Vec::new();
        if self.any(|kind| matches!(kind, EventKind::StoreFault { store: it, fault: StoreFault::Snapshot } if *it == store)) {
            suggestions.push(self.store_fault(store, StoreFault::Restore { raising: false }));
        }
        suggestions.push(self.store_fault(store, StoreFault::Snapshot));
        if spec.policy.value.keeps_token() {
            suggestions.push(self.store_fault(store, StoreFault::Collect { row: None }));
        }
        suggestions.push(self.store_fault(store, StoreFault::Restart));
        suggestions.push(self.store_fault(store, StoreFault::Slow { by: FIVE }));
        suggestions
    }

    // ---- what is true at the moment

    /// The locks that can be acquired. Half of a lock can't be reached unless the lock is split.
    pub(super) fn locks(&self) -> impl Iterator<Item = LockId> + Clone + '_ {
        let all = (0..).map(LockId).zip(&self.timeline.locks);
        let open = all.filter(|(_, spec)| spec.half_of.is_none_or(|whole| self.is_split(whole)));
        open.map(|(lock, _)| lock)
    }

    /// The stores that clients write to directly, not through a gateway.
    pub(super) fn stores(&self) -> impl Iterator<Item = StoreId> + '_ {
        let behind = |store| {
            let forwards = self.timeline.stores.iter().filter_map(|spec| spec.forwards);
            forwards.into_iter().any(|forward| forward.to == store)
        };
        (0..).map(StoreId).take(self.timeline.stores.len()).filter(move |store| !behind(*store))
    }

    fn believes(&self, client: ClientId, lock: LockId) -> bool {
        self.moment.belief(client, lock).is_some_and(|belief| belief.holds)
    }

    /// The lock that the client would write under: one that it believes it holds, or the last one
    /// that it held.
    pub(super) fn latest_grant(&self, client: ClientId) -> Option<(LockId, Belief)> {
        let locks = (0..).map(LockId).take(self.timeline.locks.len());
        let beliefs = locks.filter_map(|lock| Some((lock, self.moment.belief(client, lock)?)));
        beliefs.max_by_key(|(_, belief)| (belief.holds, belief.grant))
    }

    /// Whether the store compares tokens and hasn't seen this one.
    fn is_news(&self, store: StoreId, belief: Belief) -> bool {
        let Some(spec) = self.timeline.stores.get(store.index()) else { return false };
        let seen = self.first_row(store).watermark;
        spec.policy.value.keeps_token() && belief.token.is_some() && seen != belief.token
    }

    /// The row that suggested writes go to.
    fn first_row_id(&self, store: StoreId) -> RowId {
        let spec = self.timeline.stores.get(store.index());
        let rows = spec.and_then(|spec| spec.rows.as_ref());
        rows.and_then(|rows| rows.first()).copied().unwrap_or_default()
    }

    fn first_row(&self, store: StoreId) -> Row {
        self.moment.row(store, self.first_row_id(store))
    }

    fn any(&self, wanted: impl Fn(&EventKind) -> bool) -> bool {
        self.past.iter().any(|event| wanted(&event.kind))
    }

    /// Whether the latest event with an answer says yes.
    fn latest(&self, says: impl Fn(&EventKind) -> Option<bool>) -> bool {
        self.past.iter().rev().find_map(|event| says(&event.kind)).unwrap_or(false)
    }

    fn is_cut_off(&self, client: ClientId) -> bool {
        self.latest(|kind| match *kind {
            EventKind::CutOff { client: it, .. } if it == client => Some(true),
            EventKind::Reconnected { client: it } if it == client => Some(false),
            _ => None,
        })
    }

    /// Whether the client has a last write to retry. A crash forgets it.
    pub(super) fn has_written(&self, client: ClientId) -> bool {
        self.latest(|kind| match *kind {
            EventKind::WriteSent { request, .. } if request.client == client => Some(true),
            EventKind::Crashed { client: it, .. } if it == client => Some(false),
            _ => None,
        })
    }

    /// Whether the client has read from this store, and hasn't written or crashed since.
    fn has_read(&self, client: ClientId, store: StoreId) -> bool {
        self.latest(|kind| match *kind {
            EventKind::ReadServed { client: it, store: from, .. } if it == client => {
                Some(from == store)
            }
            EventKind::WriteSent { request, .. } if request.client == client => Some(false),
            EventKind::Crashed { client: it, .. } if it == client => Some(false),
            _ => None,
        })
    }

    fn is_split(&self, whole: LockId) -> bool {
        self.latest(|kind| match *kind {
            EventKind::LockFault { lock, fault: LockFault::Split } if lock == whole => Some(true),
            EventKind::LockFault { lock, fault: LockFault::Heal }
                if self.timeline.whole(lock) == whole =>
            {
                Some(false)
            }
            _ => None,
        })
    }
}
