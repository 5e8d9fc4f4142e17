//! Lines that look like a test of the design, but can't change how a run ends.

use crate::timeline::words::Span;

/// A line that tests nothing. While a text has one, a good ending proves nothing.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct NoEffect {
    /// Line number, from 0.
    pub(crate) line: u32,
    /// The statement, or the name in a `client` line.
    pub(crate) span: Span,
    /// The client, lock or store that the line is about, with its quotes if it needs any.
    pub(crate) name: String,
    pub(crate) kind: NoEffectKind,
}

/// Why a line has no effect.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NoEffectKind {
    /// The client is paused, crashed, cut off or given a wrong clock, and never acts.
    IdleClient,
    /// The simulator ignores this fault for the thing that it names.
    IgnoredFault(IgnoredFault),
}

/// A fault that the simulator ignores, although its author would expect it to do something.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum IgnoredFault {
    /// `L restart`, for a lock that doesn't say what it keeps on disk.
    LockRestart,
    /// `L split`, where no client uses the other half of the lock.
    SplitWithoutHalf,
    /// `L heal`, for a lock that is never split.
    HealWithoutSplit,
    /// `A heal`, for a client that is never partitioned.
    HealWithoutPartition,
    /// `S collect` or a volatile store's `S restart`, where the store has only idempotency keys to forget.
    ForgettingKeys,
    /// `S delete` or `S collect row X`, about a row that holds nothing and that no client uses.
    UnusedRow,
    /// Any fault of a store that holds nothing and that no client uses.
    UnusedStore,
}
