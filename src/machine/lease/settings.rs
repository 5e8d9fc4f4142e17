//! The settings of a lock.

use super::{LeaseManager, Lock, Minting, Queue, Reentry, nodes::Node};
use crate::{
    clock::Clock,
    ids::LockId,
    time::Ms,
    token::{Token, TokenSource, Width},
};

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
    /// For the simulator, whose last moment, [`Ms::MAX`], stands for all later time. Every lease and every
    /// lock delay ends by then, so there a lease has ended before the next request.
    #[doc(hidden)]
    pub ends_with_day: bool,
}

impl LockSettings {
    /// The last moment that [`Ms`] can hold, after 49 days. Leases end by then, and no more are granted.
    pub const TIME_LIMIT: Ms = Ms(Ms::FOREVER.0 - 1);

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
            ends_with_day: false,
        }
    }

    /// The true time at which a lease of this length expires, if it starts at `now`.
    pub(super) fn lease_end(&self, now: Ms, lease: Ms) -> Ms {
        if lease == Ms::FOREVER {
            return Ms::FOREVER;
        }
        self.time_after(now, self.clock.true_ms(lease))
    }

    /// The time that is `ms` later than `now`, up to the limit.
    pub(super) fn time_after(&self, now: Ms, ms: u64) -> Ms {
        let limit = if self.ends_with_day { Ms::MAX } else { Self::TIME_LIMIT };
        u32::try_from(u64::from(now.0) + ms).map_or(limit, Ms).min(limit)
    }
}

impl LeaseManager {
    /// Adds a lock or changes its settings. Its lease and its token counter go on.
    pub fn define(&mut self, lock: LockId, settings: LockSettings) {
        let state = self.locks.entry(lock).or_insert_with(|| Lock::new(settings));
        state.settings = settings;
        state.nodes.resize(settings.nodes as usize, Node::default());
        self.tokens.set_source(lock, settings.tokens);
        self.tokens.set_width(lock, settings.width);
    }

    /// The settings of a lock, if it is defined.
    #[must_use]
    pub fn settings(&self, lock: LockId) -> Option<&LockSettings> {
        self.locks.get(&lock).map(|state| &state.settings)
    }

    /// The settings of a lock. One that isn't defined counts from 1, and has no lease of its own.
    pub(super) fn settings_or_default(&self, lock: LockId) -> LockSettings {
        let unset = LockSettings::new(Ms::ZERO, TokenSource::default());
        self.settings(lock).copied().unwrap_or(unset)
    }

    /// The token that a new lock with these settings would give first.
    pub(crate) fn first_token(&self, settings: &LockSettings) -> Option<Token> {
        self.tokens.first_token(settings.tokens, settings.width)
    }
}
