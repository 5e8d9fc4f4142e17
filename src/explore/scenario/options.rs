//! What the explorer may assume, and how far it goes.

/// A search stops after this many states, unless it's told otherwise.
pub const STATES_MAX: u32 = 1_000_000;

/// How to explore. An [`Explorer`](crate::explore::Explorer) can be told more.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Options {
    /// No pause outlasts a lease, and no message does: a lease goes on while its holder has something to
    /// do, or waits for an answer.
    pub short_pauses: bool,
    /// Clocks run as the text says, and agree where it says nothing. Without that, the lock service's clock can jump at
    /// any point, and end a lease however short the pauses are.
    pub clocks_agree: bool,
    /// What a client sends to a store arrives in the order in which it was sent.
    pub in_order: bool,
    /// At most this many faults besides those in the text, of any [kind](crate::explore::FaultKind).
    pub faults: u8,
    /// The lock service and the stores have none of these, only clients and messages do.
    pub only_clients_fail: bool,
    /// Stop after this many states.
    pub states_max: u32,
}

impl Options {
    /// Whether a lease lasts while its holder has something to do, or waits for an answer.
    pub(crate) fn leases_outlast_pauses(&self) -> bool {
        self.short_pauses && self.clocks_agree
    }

    /// Whether a lease can end at any point because the lock's clock jumps, and not because of a pause.
    pub(crate) fn lets_clocks_jump(&self) -> bool {
        self.short_pauses && !self.clocks_agree
    }
}

impl Default for Options {
    fn default() -> Self {
        Self {
            short_pauses: false,
            clocks_agree: true,
            in_order: true,
            faults: 0,
            only_clients_fail: false,
            states_max: STATES_MAX,
        }
    }
}

/// Ways to get the same answer with less work. Tests switch them off and compare.
#[doc(hidden)]
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub struct Reductions {
    /// Clients that do the same start in the order of the text.
    pub twins: bool,
    /// A write arrives at once if its client does nothing but wait for it: nobody can tell that it was sent earlier.
    pub at_once: bool,
    /// Clients and judges forget what can't matter any more.
    pub forget: bool,
    /// The simulator runs a move once for all states in which the parts that it touches are equal.
    pub remember: bool,
    /// A client that has been replaced takes its futile steps at once: see `model/futile.rs`.
    pub futile_first: bool,
}

impl Reductions {
    /// All of them.
    pub const ALL: Self =
        Self { twins: true, at_once: true, forget: true, remember: true, futile_first: true };
    /// None of them.
    pub const NONE: Self =
        Self { twins: false, at_once: false, forget: false, remember: false, futile_first: false };
}
