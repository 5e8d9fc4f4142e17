//! A client: running, paused or crashed, with its own clock and its own belief about its lease.
//!
//! The belief comes from the grant and the client's own clock. It isn't updated while the client is
//! paused, and it can outlive the lease.

use crate::{
    clock::Clock,
    ids::{LockId, RowId, StoreId},
    lease::{Grant, LockSettings},
    rows::Rows,
    store::Read,
    time::Ms,
    token::Token,
};
use litemap::LiteMap;

/// What a client believes about a lock that it was granted.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "serde", serde(rename_all = "camelCase"))]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Belief {
    /// The token of its latest grant. The client keeps sending it, whatever it believes. `None`
    /// until the token is minted.
    pub token: Option<Token>,
    /// The number of that grant ([`Grant::number`]).
    pub grant: u32,
    /// The true time at which the client's own clock says the lease has expired.
    pub until: Ms,
    /// Whether the client still believes it holds the lock.
    pub holds: bool,
}

/// A client's cached copy of a row.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Memory {
    /// What it read from the row or last wrote to it.
    pub read: Read,
    /// Which write that was ([`crate::store::Row::write`]). The simulator knows this; the client
    /// doesn't.
    pub write: u32,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
enum State {
    #[default]
    Runs,
    Paused(Ms),
    Crashed(Ms),
}

/// The state of one client.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Client {
    /// Its clock.
    pub clock: Clock,
    /// Whether it counts a lease from when it sent the request, or from the answer: then it believes
    /// for too long if that is slow. Unless given, it counts from the request for a lock on several
    /// nodes, as Redlock says, and from the answer for any other.
    pub counts_from_request: Option<bool>,
    state: State,
    beliefs: LiteMap<LockId, Belief>,
    /// By lock: the number of the latest request that was answered, or that released the lock.
    settled: LiteMap<LockId, u32>,
    memory: Rows<Memory>,
    /// For the rows that a store has added to for it since: what it knew of them before.
    before_adding: Rows<Memory>,
}

impl Client {
    /// A running client with this clock.
    #[must_use]
    pub fn new(clock: Clock) -> Self {
        Self { clock, ..Self::default() }
    }

    /// When it resumes, if it's paused.
    #[must_use]
    pub fn paused_until(&self) -> Option<Ms> {
        match self.state {
            State::Paused(until) => Some(until),
            State::Runs | State::Crashed(_) => None,
        }
    }

    /// When it restarts, if it has crashed.
    #[must_use]
    pub fn crashed_until(&self) -> Option<Ms> {
        match self.state {
            State::Crashed(until) => Some(until),
            State::Runs | State::Paused(_) => None,
        }
    }

    /// Whether it's running: neither paused nor crashed.
    #[must_use]
    pub fn runs(&self) -> bool {
        self.state == State::Runs
    }

    /// Pauses the client until then. Its clock keeps running.
    pub fn pause(&mut self, until: Ms) {
        self.state = State::Paused(until);
    }

    /// The client runs again. It doesn't know that it was paused.
    pub fn resume(&mut self) {
        self.state = State::Runs;
    }

    /// Crashes the client until then. It loses its memory, and with it the belief that it holds a
    /// lock. With `keeps_token`, it has saved its token and still has it.
    pub fn crash(&mut self, until: Ms, keeps_token: bool) {
        self.state = State::Crashed(until);
        self.memory.clear();
        self.before_adding.clear();
        if keeps_token {
            self.beliefs.iter_mut().map(|(_, it)| it).for_each(|belief| belief.holds = false);
        } else {
            self.beliefs.clear();
        }
    }

    /// What it believes about this lock.
    #[must_use]
    pub fn belief(&self, lock: LockId) -> Option<Belief> {
        self.beliefs.get(&lock).copied()
    }

    /// All its beliefs, by lock.
    pub fn beliefs(&self) -> impl Iterator<Item = (LockId, Belief)> + '_ {
        self.beliefs.iter().map(|(lock, belief)| (*lock, *belief))
    }

    /// Notes that this request about a lock is answered, or needs no answer. Returns false if a
    /// later one has been: then the client ignores the answer.
    pub fn settle(&mut self, lock: LockId, request: u32) -> bool {
        let latest = self.settled.entry(lock).or_insert(0);
        let is_latest = *latest <= request;
        *latest = request.max(*latest);
        is_latest
    }

    /// Learns at `now` of a grant or a renewal that it asked for at `asked`. Its own clock counts a
    /// full lease from either, however much of it is really left.
    pub fn learn_grant(
        &mut self,
        (asked, now): (Ms, Ms),
        lock: LockId,
        grant: &Grant,
        settings: &LockSettings,
    ) -> Belief {
        let from_request = self.counts_from_request.unwrap_or(settings.nodes > 0);
        let from = if from_request { asked } else { now };
        let until = from.end_of(self.clock.true_length(settings.lease));
        let Grant { token, number, .. } = *grant;
        // A token that was minted later isn't part of the grant, and a renewal keeps it.
        let minted = self.belief(lock).filter(|known| known.grant == number);
        let token = token.or(minted.and_then(|known| known.token));
        let belief = Belief { token, grant: number, until, holds: now < until };
        self.beliefs.insert(lock, belief);
        belief
    }

    /// Learns the token that was minted for it, and sends that one from now on.
    pub fn learn_token(&mut self, lock: LockId, token: Token) -> Belief {
        let never = Belief { token: None, grant: 0, until: Ms::ZERO, holds: false };
        let belief = self.beliefs.entry(lock).or_insert(never);
        belief.token = Some(token);
        *belief
    }

    /// Learns that it doesn't hold the lock (any more). Returns whether it believed that it did.
    pub fn learn_loss(&mut self, lock: LockId) -> bool {
        self.beliefs.get_mut(&lock).is_some_and(|belief| std::mem::take(&mut belief.holds))
    }

    /// Checks its own clock, and stops believing it holds the lock if that clock says the lease has
    /// expired. A client that isn't running doesn't check. Returns whether its belief changed.
    pub fn notice(&mut self, now: Ms, lock: LockId) -> bool {
        let over = self.belief(lock).is_some_and(|belief| belief.until <= now);
        self.runs() && over && self.learn_loss(lock)
    }

    /// Sets its clock at `now`: forward by `by_ms`, or back if that is negative. It measures its
    /// leases by that clock.
    pub fn jump_clock(&mut self, now: Ms, by_ms: i32) {
        for belief in self.beliefs.iter_mut().map(|(_, it)| it).filter(|belief| belief.holds) {
            belief.until = self.clock.deadline_after_jump(now, belief.until, by_ms);
        }
        self.clock = self.clock.jumped(by_ms);
    }

    /// Its cached copy of a row.
    #[must_use]
    pub fn memory(&self, store: StoreId, row: RowId) -> Option<Memory> {
        self.memory.get(store, row).copied()
    }

    /// Forgets the other rows, and its grants of the other locks.
    pub(crate) fn keep_only(
        &mut self,
        rows: impl Fn(StoreId, RowId) -> bool,
        locks: impl Fn(LockId) -> bool,
    ) {
        self.memory.retain(&rows);
        self.before_adding.retain(&rows);
        self.beliefs.retain(|lock, _| locks(*lock));
    }

    /// By its own clock, the lease is over: for drivers whose time stays at zero.
    pub(crate) fn pass(&mut self, lock: LockId) {
        self.beliefs.get_mut(&lock).into_iter().for_each(|belief| belief.until = Ms::ZERO);
    }

    /// Forgets which requests were answered: no answer is on its way.
    pub(crate) fn forget_settled(&mut self) {
        self.settled.clear();
    }

    /// Caches what it read or wrote.
    pub fn remember(&mut self, store: StoreId, row: RowId, memory: Memory) {
        self.memory.insert(store, row, memory);
        self.before_adding.remove(store, row);
    }

    /// Notes that its write was accepted. A sum that the store has computed is no read, so no later write builds on it.
    pub(crate) fn note_accepted(&mut self, store: StoreId, row: RowId, is_sum: bool) {
        if is_sum {
            let basis = self.basis(store, row).unwrap_or_default();
            self.before_adding.insert(store, row, basis);
        } else {
            self.before_adding.remove(store, row);
        }
    }

    /// Caches the state of the row after its write.
    pub(crate) fn remember_written(&mut self, store: StoreId, row: RowId, memory: Memory) {
        self.memory.insert(store, row, memory);
    }

    /// What a write `from read` builds on: the last value of this row that it has read, or has sent itself.
    pub(crate) fn basis(&self, store: StoreId, row: RowId) -> Option<Memory> {
        self.before_adding.get(store, row).copied().or_else(|| self.memory(store, row))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{ids::ClientId, token::TokenSource};

    const L: LockId = LockId(0);

    fn settings() -> LockSettings {
        LockSettings::new(Ms(10_000), TokenSource::PerKey(Token(41)))
    }

    fn grant() -> Grant {
        Grant {
            holder: ClientId(0),
            token: Some(Token(41)),
            number: 1,
            granted_at: Ms(0),
            expires_at: Ms(10_000),
        }
    }

    #[test]
    fn a_paused_client_goes_on_believing() {
        let mut client = Client::default();
        client.learn_grant((Ms(0), Ms(0)), L, &grant(), &settings());
        client.pause(Ms(31_000));
        assert!(!client.notice(Ms(10_000), L));
        assert_eq!(client.belief(L).map(|belief| belief.holds), Some(true));
        client.resume();
        assert!(client.notice(Ms(31_000), L));
        assert_eq!(client.belief(L).map(|belief| belief.holds), Some(false));
    }

    #[test]
    fn a_running_client_notices_when_its_own_clock_says_so() {
        let mut slow = Client::new(Clock { offset_ms: 0, rate_percent: 50 });
        slow.learn_grant((Ms(0), Ms(0)), L, &grant(), &settings());
        assert!(!slow.notice(Ms(19_999), L));
        assert!(slow.notice(Ms(20_000), L));
        assert!(!slow.notice(Ms(20_000), L), "it is news only once");
    }

    #[test]
    fn a_client_that_counts_from_its_request_never_believes_longer_than_the_lease() {
        for (counts_from_request, nodes, until) in [
            (None, 0, 13_000),
            (None, 5, 10_000),
            (Some(false), 5, 13_000),
            (Some(true), 0, 10_000),
        ] {
            let mut client = Client { counts_from_request, ..Client::default() };
            let settings = LockSettings { nodes, ..settings() };
            let belief = client.learn_grant((Ms(0), Ms(3_000)), L, &grant(), &settings);
            assert_eq!((belief.until, belief.holds), (Ms(until), true));
            let late = client.learn_grant((Ms(0), Ms(10_000)), L, &grant(), &settings);
            assert_eq!(late.holds, until > 10_000);
        }
    }

    #[test]
    fn an_answer_that_a_later_one_has_overtaken_is_ignored() {
        let mut client = Client::default();
        assert!(client.settle(L, 2));
        assert!(!client.settle(L, 1));
        assert!(client.settle(LockId(1), 1), "another lock");
        assert!(client.settle(L, 3));
    }

    #[test]
    fn the_token_outlives_the_belief() {
        let mut client = Client::default();
        client.learn_grant((Ms(0), Ms(0)), L, &grant(), &settings());
        assert!(client.learn_loss(L));
        assert_eq!(client.belief(L).map(|belief| belief.token), Some(Some(Token(41))));
    }

    #[test]
    fn a_crash_forgets_everything_or_all_but_the_token() {
        for (keeps_token, token) in [(false, None), (true, Some(Token(41)))] {
            let mut client = Client::default();
            client.learn_grant((Ms(0), Ms(0)), L, &grant(), &settings());
            client.remember(StoreId(0), RowId(0), Memory::default());
            client.crash(Ms(5_000), keeps_token);
            assert_eq!(client.crashed_until(), Some(Ms(5_000)));
            assert_eq!(client.belief(L).and_then(|belief| belief.token), token);
            assert!(client.belief(L).is_none_or(|belief| !belief.holds));
            assert_eq!(client.memory(StoreId(0), RowId(0)), None);
            client.resume();
            assert!(client.runs());
        }
    }

    #[test]
    fn a_clock_that_is_set_back_makes_a_lease_seem_longer() {
        let mut client = Client::default();
        client.learn_grant((Ms(0), Ms(0)), L, &grant(), &settings());
        client.jump_clock(Ms(2_000), -5_000);
        assert!(!client.notice(Ms(14_999), L));
        assert!(client.notice(Ms(15_000), L));
        assert_eq!(client.clock.shows(Ms(9_000)), Ms(4_000));
    }

    #[test]
    fn a_number_that_is_minted_later_is_the_one_that_is_sent() {
        let mut client = Client::default();
        client.learn_grant((Ms(0), Ms(0)), L, &Grant { token: None, ..grant() }, &settings());
        let belief = client.learn_token(L, Token(7));
        assert_eq!((belief.token, belief.holds, belief.grant), (Some(Token(7)), true, 1));
        assert!(!Client::default().learn_token(L, Token(7)).holds, "a number is no lock");
    }
}
