//! The settings of locks and stores, as given in the header lines.

use crate::{
    clock::Clock,
    ids::{LockId, RowId, StoreId, Value},
    lease::{LockSettings, Minting, Queue, Reentry},
    store::{Policy, Scope, Start, StoreSettings},
    time::Ms,
    timeline::words::{Span, Spanned},
    token::{TokenSource, Width},
};

/// `client A  clock +5s  rate 90%  counts from request`
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct ClientSpec {
    /// Its clock.
    pub clock: Clock,
    /// Whether it counts its lease from when it sent the request, or from when the answer arrives.
    pub counts_from_request: Option<bool>,
}

/// `lock L  lease 10s  tokens from 41`
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LockSpec {
    /// Length of a lease.
    pub lease: Spanned<Ms>,
    /// Where its tokens come from. The span covers what follows `tokens`.
    pub tokens: Spanned<TokenSource>,
    /// `bits 8 wrap`
    pub width: Option<Width>,
    /// `minted later`
    pub minting: Minting,
    /// `lock-delay 5s`
    pub lock_delay: Option<Spanned<Ms>>,
    /// `queue`
    pub queue: Option<Queue>,
    /// `reentry same-token`
    pub reentry: Reentry,
    /// `regrant same-token`
    pub regrants_same_token: bool,
    /// `clock +5s rate 110%`
    pub clock: Clock,
    /// `on 5 nodes`; 0 for an ordinary lock.
    pub nodes: u32,
    /// `half of L`: the other half of a lock that can be split.
    pub half_of: Option<LockId>,
    /// Line number, from 0.
    pub line: u32,
    /// Where its settings are in the text.
    pub spans: LockSpans,
}

/// The spans of a lock's settings, each from its keyword on. A setting that isn't given has an
/// empty span.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct LockSpans {
    /// `tokens from 41`
    pub tokens: Span,
    /// `minted later`
    pub minting: Span,
    /// `lock-delay 5s`
    pub lock_delay: Span,
    /// `queue early-tokens`
    pub queue: Span,
    /// `reentry same-token`
    pub reentry: Span,
}

impl LockSpec {
    /// The settings for the state machine.
    #[must_use]
    pub fn settings(&self) -> LockSettings {
        LockSettings {
            lease: self.lease.value,
            tokens: self.tokens.value,
            width: self.width,
            minting: self.minting,
            lock_delay: self.lock_delay.map_or(Ms::ZERO, |delay| delay.value),
            queue: self.queue,
            reentry: self.reentry,
            regrants_same_token: self.regrants_same_token,
            clock: self.clock,
            nodes: self.nodes,
            ends_with_day: true,
        }
    }
}

/// `store S  accepts token > seen`
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StoreSpec {
    /// The store's policy. The span covers what follows `accepts`, so replacing that text changes
    /// the policy.
    pub policy: Spanned<Policy>,
    /// `watermark shared`, `watermark per-lock`
    pub scope: Scope,
    /// `watermark null`, `watermark from 40`
    pub start: Start,
    /// `watermark volatile`
    pub volatile: bool,
    /// `rows X Y`: the rows that exist.
    pub rows: Option<Vec<RowId>>,
    /// `= "10"`, `rows X = "10"`: the rows that have a value from the start.
    pub data: Vec<(RowId, Value)>,
    /// `keeps L`: the lock that is kept in this store, too.
    pub keeps: Option<Spanned<LockId>>,
    /// `gap 2s`: the time between check and write, if they're separate steps.
    pub gap: Option<Spanned<Ms>>,
    /// `forwards to S after 2s`: forwards accepted writes to another store.
    pub forwards: Option<Forward>,
    /// Line number, from 0.
    pub line: u32,
    /// Where its settings are in the text.
    pub spans: StoreSpans,
}

/// The spans of a store's settings, each from its keyword on. A setting that isn't given has an
/// empty span.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct StoreSpans {
    /// `accepts token > seen`
    pub policy: Span,
    /// `watermark shared volatile`
    pub watermark: Span,
    /// `gap 2s`
    pub gap: Span,
}

impl StoreSpec {
    /// The settings for the state machine.
    #[must_use]
    pub fn settings(&self) -> StoreSettings {
        StoreSettings {
            policy: self.policy.value,
            scope: self.scope,
            start: self.start,
            volatile: self.volatile,
            rows: self.rows.clone(),
            data: self.data.clone(),
            keeps_lock: self.keeps.is_some(),
            replays_across_rows: true,
        }
    }
}

/// How a gateway or proxy forwards writes to the store behind it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Forward {
    /// The store behind it.
    pub to: StoreId,
    /// How long a write takes to get there; `None` is no time at all.
    pub after: Option<Spanned<Ms>>,
    /// `in order`: no write overtakes an earlier one.
    pub in_order: bool,
}
