//! The lock service: grants leases, renews and releases them, and mints a fencing token per grant.
//!
//! A grant and its token are made in one step ([`LeaseManager::acquire`]), so that tokens are in
//! grant order. A lock can be set to get this wrong ([`Minting::Later`]), because people do.

// First, because rustdoc lists methods in the order of their modules.
mod grants;

mod deadlines;
mod faults;
mod nodes;
mod queue;
mod request;

pub(crate) use deadlines::Deadline;
pub use faults::LockImage;
pub use queue::{NextInLine, Queue};
pub use request::{AcquireRequest, Denied, Grant};

use crate::{
    clock::Clock,
    ids::{ClientId, LockId},
    time::Ms,
    token::{Token, TokenGenerator, TokenSource, Width},
};
use litemap::LiteMap;
use nodes::Node;
use queue::Waiter;
use std::collections::VecDeque;

/// When a token is minted.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum Minting {
    /// In the same step as the grant.
    #[default]
    WithGrant,
    /// In a separate step, whenever the client asks ([`LeaseManager::mint`]). The last client to
    /// ask has the highest token, even if it has lost the lock by then.
    Later,
}

/// What happens when a holder acquires its own lock again.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum Reentry {
    /// It's denied like any other client.
    #[default]
    Refuse,
    /// Its lease is renewed and keeps its token (Hazelcast's FencedLock).
    SameToken,
    /// It gets a new grant with a new token (Redisson's RFencedLock).
    NewToken,
}

/// All settings of a lock.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct LockSettings {
    /// How long a lease lasts, by the lock service's clock. With [`Ms::FOREVER`], it never expires.
    pub lease: Ms,
    /// Where tokens come from.
    pub tokens: TokenSource,
    /// How many bits tokens have, if not 64.
    pub width: Option<Width>,
    /// When tokens are minted.
    pub minting: Minting,
    /// How long nobody gets the lock after a lease has expired. There's no delay after a release.
    pub lock_delay: Ms,
    /// The queue of waiting clients, if the lock has one. Without it, a client that can't get the
    /// lock is denied.
    pub queue: Option<Queue>,
    /// What happens when a holder acquires the lock again.
    pub reentry: Reentry,
    /// A client that gets the lock twice in a row gets the same token twice. This is a mistake:
    /// late writes from its earlier grant are accepted (sliceworkz/eventstore#176).
    pub regrants_same_token: bool,
    /// The lock service's clock.
    pub clock: Clock,
    /// On how many nodes the lock is, if a majority of them grants it, as in Redlock. Such a lock has
    /// no tokens. 0 for an ordinary lock.
    pub nodes: u32,
}

impl LockSettings {
    /// Settings with this lease and token source, and correct defaults for the rest.
    #[must_use]
    pub fn new(lease: Ms, tokens: TokenSource) -> Self {
        Self {
            lease,
            tokens,
            width: None,
            minting: Minting::WithGrant,
            lock_delay: Ms::ZERO,
            queue: None,
            reentry: Reentry::Refuse,
            regrants_same_token: false,
            clock: Clock::default(),
            nodes: 0,
        }
    }
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct Lock {
    settings: LockSettings,
    grant: Option<Grant>,
    /// The last holder and its token.
    last: Option<(ClientId, Option<Token>)>,
    /// When the lock delay ends.
    free_from: Ms,
    waiters: VecDeque<Waiter>,
    /// Empty for an ordinary lock.
    nodes: Vec<Node>,
}

impl Lock {
    fn new(settings: LockSettings) -> Self {
        let (free_from, waiters, nodes) = (Ms::ZERO, VecDeque::new(), Vec::new());
        Self { settings, grant: None, last: None, free_from, waiters, nodes }
    }

    /// The true time at which a lease that starts at `now` expires.
    fn lease_end(&self, now: Ms) -> Ms {
        now.end_of(self.settings.clock.true_length(self.settings.lease))
    }
}

/// The lock service: one lease at a time for each lock.
///
/// Add a lock with [`define`](Self::define). Clients then [`acquire`](Self::acquire),
/// [`renew`](Self::renew) and [`release`](Self::release) it, and you pass the time with each call.
///
/// ```
/// use fencelab::{
///     ids::{ClientId, LockId},
///     lease::{AcquireRequest, Denied, LeaseManager, LockSettings},
///     time::Ms,
///     token::{Token, TokenSource},
/// };
///
/// let (a, b, lock) = (ClientId(0), ClientId(1), LockId(0));
/// let mut leases = LeaseManager::default();
/// leases.define(lock, LockSettings::new(Ms(10_000), TokenSource::PerKey(Token(41))));
///
/// let grant = leases.acquire(AcquireRequest::new(Ms(0), a, lock))?;
/// assert_eq!(grant.token, Some(Token(41)));
///
/// let too_early = leases.acquire(AcquireRequest::new(Ms(9_999), b, lock));
/// assert_eq!(too_early, Err(Denied::Held { by: a }));
///
/// // A's lease has expired, so B gets the lock and a higher token.
/// let grant = leases.acquire(AcquireRequest::new(Ms(10_000), b, lock))?;
/// assert_eq!(grant.token, Some(Token(42)));
/// # Ok::<(), Denied>(())
/// ```
///
/// The methods from [`image`](Self::image) on simulate faults, such as a failover, locks on several
/// nodes, and queues.
///
/// # Limits
///
/// In two cases a lease ends as it begins, so the lock is granted to everybody who asks:
///
/// - The lock was never [defined](Self::define).
/// - The time has reached [`Ms::MAX`], which is 24 hours. Every lease ends by then, unless its length
///   is [`Ms::FOREVER`].
///
/// The machine has no clock, so it can't notice a time that goes backward. It knows a holder by its id, so
/// call [`check_grant`](Self::check_grant) before a renewal or a release that may be late.
///
/// [`LockService`](crate::LockService) rules all of these out, and has names in place of ids.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct LeaseManager {
    locks: LiteMap<LockId, Lock>,
    tokens: TokenGenerator,
    grants: u32,
}

impl LeaseManager {
    /// Makes a grant, with the token that the client got when it joined the queue, if any.
    fn grant(
        &mut self,
        now: Ms,
        client: ClientId,
        lock: LockId,
        client_clock: Ms,
        drawn: Option<Token>,
    ) -> Result<Grant, Denied> {
        let unset = || Lock::new(LockSettings::new(Ms::ZERO, TokenSource::default()));
        let state = self.locks.entry(lock).or_insert_with(unset);
        let (number, expires_at) = (self.grants + 1, state.lease_end(now));
        let is_on_nodes = !state.nodes.is_empty();
        if is_on_nodes && !nodes::acquire(&mut state.nodes, now, number, expires_at) {
            return Err(Denied::NoMajority);
        }
        let again = state.last.filter(|(last, _)| *last == client);
        let token = match (state.settings.minting, again, drawn) {
            _ if is_on_nodes => None,
            (Minting::Later, ..) => None,
            (_, Some((_, token)), _) if state.settings.regrants_same_token => token,
            (_, _, Some(drawn)) => Some(drawn),
            _ => Some(self.tokens.mint(lock, client_clock).ok_or(Denied::NoTokenLeft)?),
        };
        self.grants = number;
        let grant = Grant { holder: client, token, number, granted_at: now, expires_at };
        state.grant = Some(grant);
        state.last = Some((client, token));
        Ok(grant)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const A: ClientId = ClientId(0);
    const B: ClientId = ClientId(1);
    const L: LockId = LockId(0);
    const M: LockId = LockId(1);

    fn manager() -> LeaseManager {
        let mut manager = LeaseManager::default();
        manager.define(L, LockSettings::new(Ms(10_000), TokenSource::PerKey(Token(41))));
        manager
    }

    fn grant(manager: &mut LeaseManager, now: u32, client: ClientId) -> Result<Grant, Denied> {
        manager.acquire(AcquireRequest::new(Ms(now), client, L))
    }

    #[test]
    fn one_lease_at_a_time_and_a_higher_token_each_time() {
        let mut manager = manager();
        assert_eq!(grant(&mut manager, 0, A).map(|grant| grant.token), Ok(Some(Token(41))));
        assert_eq!(grant(&mut manager, 9_999, B), Err(Denied::Held { by: A }));
        assert_eq!(grant(&mut manager, 9_999, A), Err(Denied::Held { by: A }));
        assert_eq!(grant(&mut manager, 10_000, B).map(|grant| grant.token), Ok(Some(Token(42))));
    }

    #[test]
    fn only_holders_are_remembered() {
        let mut manager = manager();
        let known = |manager: &LeaseManager| manager.clients().collect::<Vec<_>>();
        assert!(known(&manager).is_empty());
        grant(&mut manager, 0, A).expect("free");
        grant(&mut manager, 1, B).expect_err("held");
        assert_eq!(known(&manager), [A]);
        manager.expire(Ms(10_000), L).expect("held by A");
        assert_eq!(known(&manager), [A], "until somebody else gets the lock");
        grant(&mut manager, 10_000, B).expect("free again");
        assert_eq!(known(&manager), [B]);
    }

    #[test]
    fn a_refused_request_uses_no_token() {
        let mut manager = manager();
        grant(&mut manager, 0, A).expect("free");
        for _ in 0..5 {
            grant(&mut manager, 1, B).expect_err("held");
        }
        assert_eq!(grant(&mut manager, 10_000, B).map(|grant| grant.token), Ok(Some(Token(42))));
    }

    #[test]
    fn renewing_moves_the_end_and_keeps_the_token() {
        let mut manager = manager();
        let first = grant(&mut manager, 0, A).expect("free");
        let renewed = manager.renew(Ms(6_000), A, L).expect("still valid");
        assert_eq!(renewed.expires_at, Ms(16_000));
        assert_eq!((renewed.token, renewed.number), (first.token, first.number));
        assert_eq!(manager.expire(Ms(10_000), L), None);
        assert_eq!(manager.expire(Ms(16_000), L).map(|grant| grant.holder), Some(A));
    }

    #[test]
    fn a_lease_that_is_over_cannot_be_renewed_checked_or_released() {
        let mut manager = manager();
        grant(&mut manager, 0, A).expect("free");
        assert_eq!(manager.renew(Ms(10_000), A, L), Err(Denied::NotHolder));
        assert_eq!(manager.check(Ms(10_000), A, L), Err(Denied::NotHolder));
        grant(&mut manager, 10_000, B).expect("free again");
        assert_eq!(manager.release(Ms(10_001), A, L), Err(Denied::NotHolder));
        assert_eq!(manager.check(Ms(10_001), B, L).map(|grant| grant.holder), Ok(B));
    }

    #[test]
    fn a_grant_is_told_from_the_next_one_of_the_same_client() {
        let mut manager = manager();
        let first = grant(&mut manager, 0, A).expect("free").number;
        assert_eq!(manager.check_grant(Ms(9_999), L, None), Err(Denied::NotHolder));
        assert!(manager.check_grant(Ms(9_999), L, Some(first)).is_ok());
        grant(&mut manager, 10_000, A).expect("free again");
        assert_eq!(manager.check_grant(Ms(10_000), L, Some(first)), Err(Denied::NotHolder));
    }

    #[test]
    fn releasing_lets_the_next_one_in_at_once() {
        let mut manager = manager();
        grant(&mut manager, 0, A).expect("free");
        manager.release(Ms(2_000), A, L).expect("held by A");
        assert_eq!(grant(&mut manager, 2_000, B).map(|grant| grant.token), Ok(Some(Token(42))));
    }

    #[test]
    fn in_a_log_the_end_of_a_grant_takes_a_number_and_a_renewal_does_not() {
        let mut manager = with(|settings| settings.tokens = TokenSource::Log(Token(41)));
        let mut token = |now, client| {
            let announced = manager.next_token(L);
            let grant = grant(&mut manager, now, client).expect("free");
            assert_eq!(grant.token, announced);
            manager.renew(Ms(now + 1), client, L).expect("it's held");
            if client == B {
                manager.release(Ms(now + 2), client, L).expect("it's held");
            }
            grant.token
        };
        let tokens = [token(0, A), token(20_000, B), token(20_002, A)];
        assert_eq!(tokens, [41, 43, 45].map(|token| Some(Token(token))), "nobody called `expire`");
    }

    #[test]
    fn defining_a_lock_again_keeps_its_lease_and_its_counter() {
        let mut manager = manager();
        grant(&mut manager, 0, A).expect("free");
        manager.define(L, LockSettings::new(Ms(5_000), TokenSource::PerKey(Token(41))));
        assert_eq!(grant(&mut manager, 9_999, B), Err(Denied::Held { by: A }));
        let next = grant(&mut manager, 10_000, B).expect("free again");
        assert_eq!((next.token, next.expires_at), (Some(Token(42)), Ms(15_000)));
        assert_eq!(manager.locks().collect::<Vec<_>>(), [L]);
    }

    #[test]
    fn locks_do_not_disturb_each_other() {
        let mut manager = manager();
        manager.define(M, LockSettings::new(Ms(5_000), TokenSource::PerKey(Token(7))));
        grant(&mut manager, 0, A).expect("free");
        let other = manager.acquire(AcquireRequest::new(Ms(0), B, M)).expect("another lock");
        assert_eq!((other.token, other.expires_at), (Some(Token(7)), Ms(5_000)));
    }

    #[test]
    fn a_counter_at_its_end_grants_nothing() {
        let mut manager = LeaseManager::default();
        manager.define(L, LockSettings::new(Ms(1), TokenSource::PerKey(Token(u64::MAX))));
        assert_eq!(grant(&mut manager, 0, A).map(|grant| grant.token), Ok(Some(Token(u64::MAX))));
        assert_eq!(grant(&mut manager, 1, A), Err(Denied::NoTokenLeft));
    }

    fn with(change: impl FnOnce(&mut LockSettings)) -> LeaseManager {
        let mut settings = LockSettings::new(Ms(10_000), TokenSource::PerKey(Token(41)));
        change(&mut settings);
        let mut manager = LeaseManager::default();
        manager.define(L, settings);
        manager
    }

    #[test]
    fn a_holder_that_acquires_again_is_refused_renewed_or_granted_anew() {
        let again = |reentry| {
            let mut manager = with(|settings| settings.reentry = reentry);
            grant(&mut manager, 0, A).expect("free");
            grant(&mut manager, 4_000, A).map(|it| (it.token, it.number, it.expires_at))
        };
        assert_eq!(again(Reentry::Refuse), Err(Denied::Held { by: A }));
        assert_eq!(again(Reentry::SameToken), Ok((Some(Token(41)), 1, Ms(14_000))));
        assert_eq!(again(Reentry::NewToken), Ok((Some(Token(42)), 2, Ms(14_000))));
    }

    #[test]
    fn a_new_grant_to_the_same_owner_has_a_new_token_unless_told_otherwise() {
        for (same, tokens) in [(false, [41, 42, 43, 44]), (true, [41, 41, 42, 43])] {
            let mut manager = with(|settings| settings.regrants_same_token = same);
            let clients = [(0, A), (10_000, A), (20_000, B), (30_000, A)];
            let granted = clients.map(|(now, client)| grant(&mut manager, now, client));
            let granted = granted.map(|it| it.expect("free").token);
            assert_eq!(granted, tokens.map(|n| Some(Token(n))));
        }
    }

    #[test]
    fn nobody_is_granted_during_the_lock_delay_which_follows_an_expiry_and_no_release() {
        let mut manager = with(|settings| settings.lock_delay = Ms(5_000));
        grant(&mut manager, 0, A).expect("free");
        manager.expire(Ms(10_000), L).expect("its time is over");
        let until = Ms(15_000);
        assert_eq!(grant(&mut manager, 14_999, B), Err(Denied::LockDelay { until }));
        grant(&mut manager, 15_000, B).expect("the delay is over");
        manager.release(Ms(16_000), B, L).expect("held by B");
        grant(&mut manager, 16_000, A).expect("a release has no delay");
    }

    #[test]
    fn numbers_that_are_minted_later_are_in_the_order_of_the_asking() {
        let mut manager = with(|settings| settings.minting = Minting::Later);
        assert_eq!(grant(&mut manager, 0, A).expect("free").token, None);
        assert_eq!(grant(&mut manager, 10_000, B).expect("free again").token, None);
        assert_eq!(manager.mint(L, Ms(0)), Ok(Token(41)), "B asks first");
        assert_eq!(manager.mint(L, Ms(0)), Ok(Token(42)), "A, long deposed, outranks B");
    }

    #[test]
    fn a_fast_clock_at_the_lock_service_ends_leases_early() {
        let clock = Clock { offset_ms: 0, rate_percent: 200 };
        let mut manager = with(|settings| settings.clock = clock);
        assert_eq!(grant(&mut manager, 0, A).expect("free").expires_at, Ms(5_000));
    }
}
