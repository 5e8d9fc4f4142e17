//! The kinds of harm, and the line that accepts one of them (`allow job-ran-twice`).

use crate::{timeline::words::Span, word::words};

words! {
    /// Something that somebody would have to repair. Its name follows `allow`.
    ///
    /// The other [properties](super::Property) are causes: they explain harm, but do none by themselves.
    #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
    pub enum Harm;

    /// An acknowledged write was overwritten by a write that didn't know about it.
    AcknowledgedWriteLost = "acknowledged-write-lost",
    /// A store applied one write twice.
    EffectDoubled = "effect-doubled",
    /// A subtraction took a number in a store below 0.
    Oversold = "oversold",
    /// Some stores accepted a task's writes and others didn't.
    PartialEffect = "partial-effect",
    /// A job was done again, or by two clients at the same time.
    JobRanTwice = "job-ran-twice",
    /// A client answered from its cache, which didn't match the store.
    StaleReadServed = "stale-read-served",
    /// A store rejected the current lock holder.
    RightfulHolderRefused = "rightful-holder-refused",
    /// Each of several clients waits for a lock that the next one holds.
    Deadlock = "deadlock",
    /// A client never gets the lock.
    Starved = "starved",
}

/// `allow job-ran-twice`: this harm doesn't make the design broken. One run's verdicts ignore the line.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Allowance {
    /// Line number, from 0.
    pub line: u32,
    /// The whole line, without its comment.
    pub span: Span,
    /// The harm that the author accepts.
    pub harm: Harm,
}
