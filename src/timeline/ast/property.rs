//! The properties that a run can hold or violate. [`crate::verdict`] judges them.

use crate::word::words;

words! {
    /// A property that a run holds or violates. Its name says what a violation looks like, and
    /// follows `expect` in the timeline language.
    #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
    #[cfg_attr(feature = "serde", derive(serde::Serialize))]
    #[cfg_attr(feature = "serde", serde(rename_all = "kebab-case"))]
    #[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
    pub enum Property;

    /// An acknowledged write was overwritten by a write that didn't know about it: one made under
    /// an older grant, or based on an older read.
    AcknowledgedWriteLost = "acknowledged-write-lost",
    /// A store applied one write twice.
    EffectDoubled = "effect-doubled",
    /// A subtraction took a number in a store below 0.
    Oversold = "oversold",
    /// Some stores accepted a task's writes and others didn't, and it was never repaired.
    PartialEffect = "partial-effect",
    /// A job was done again, or two clients did jobs under the same lock at the same time.
    JobRanTwice = "job-ran-twice",
    /// A client answered from its cache, which didn't match the store.
    StaleReadServed = "stale-read-served",
    /// A store accepted a lower token after a higher one: the one thing a fence promises to
    /// prevent.
    TokensRegressed = "tokens-regressed",
    /// A store accepted a write from a client that didn't hold the lock at that moment. Even with a
    /// fence, this can happen until the store has seen a newer token.
    NonHolderWriteAccepted = "non-holder-write-accepted",
    /// A store rejected the current lock holder, because something is wrong with its fence.
    RightfulHolderRefused = "rightful-holder-refused",
    /// A later grant of a lock got an equal or lower token.
    GrantOrderBroken = "grant-order-broken",
    /// Two clients believed at the same time that they held the same lock. Shown, but not an error
    /// in itself.
    TwoBelieveTheyHold = "two-believe-they-hold",
}

impl Property {
    /// Whether a violation does harm by itself. Leases can't prevent [`Self::TwoBelieveTheyHold`];
    /// it's shown because harm can come from it.
    #[must_use]
    pub fn is_harm(self) -> bool {
        self != Self::TwoBelieveTheyHold
    }
}
