//! What the explorer may assume, and how far it goes.

use super::{
    fault_kind::{FaultKind, FaultKinds},
    game::{Stake, Terms},
};

/// A search stops after this many states, unless it's told otherwise.
pub const STATES_MAX: u32 = 1_000_000;

/// How to explore. An [`Explorer`] can be told more.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Options {
    /// No pause outlasts a lease, and no message does: a lease goes on while its holder has something to
    /// do, or waits for an answer.
    pub short_pauses: bool,
    /// The clocks of the clients and of the lock service agree. Without that, a lease can end while
    /// its holder counts on it, however short its pauses are.
    pub clocks_agree: bool,
    /// What a client sends to a store arrives in the order in which it was sent.
    pub in_order: bool,
    /// At most this many faults besides those in the text, of any [kind](FaultKind).
    pub faults: u8,
    /// The lock service and the stores have none of these, only clients and messages do.
    pub only_clients_fail: bool,
    /// Stop after this many states.
    pub states_max: u32,
}

impl Options {
    /// Whether a lease lasts while its holder has something to do, or waits for an answer.
    pub(super) fn lasts(&self) -> bool {
        self.short_pauses && self.clocks_agree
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

/// The explorer with its settings. Beyond [`Options`], those include the kinds of fault to try.
///
/// ```
/// use fencelab::explore::{Explorer, FaultKind, Options};
///
/// let text = "lock L  lease forever\nworker A, B:\n  acquire\n  release\n";
/// let explorer = Explorer::new(Options { faults: 1, ..Options::default() });
/// assert!(explorer.only(&[FaultKind::Duplicate]).check(text)?.passed);
/// assert!(!explorer.only(&[FaultKind::Crash]).check(text)?.passed);
/// # Ok::<(), fencelab::Unreadable>(())
/// ```
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Explorer {
    pub(super) options: Options,
    fault_kinds: FaultKinds,
    pub(super) reductions: Reductions,
    /// What a claim denies, if it tries the proof of one.
    pub(super) stake: Option<Stake>,
}

impl Explorer {
    /// With these options.
    #[must_use]
    pub fn new(options: Options) -> Self {
        Self { options, fault_kinds: FaultKinds::ALL, reductions: Reductions::ALL, stake: None }
    }

    /// For the proof of a claim. Its stake and the text's goals decide the answer, and faults only hit writes, as in a
    /// game. Whether there was anything to break is left to [`Report::risks`](super::Report::risks).
    #[doc(hidden)]
    #[must_use]
    pub fn for_claim(terms: &Terms, states_max: u32) -> Self {
        Self {
            options: Options { states_max, ..terms.options() },
            fault_kinds: terms.fault_kinds(),
            reductions: Reductions::ALL,
            stake: Some(terms.stake),
        }
    }

    /// Its options.
    #[must_use]
    pub fn options(self) -> Options {
        self.options
    }

    /// Adds only faults of these kinds. [`Options::faults`] says how many.
    #[must_use]
    pub fn only(self, kinds: &[FaultKind]) -> Self {
        Self { fault_kinds: kinds.iter().copied().collect(), ..self }
    }

    /// Uses only these reductions.
    #[doc(hidden)]
    #[must_use]
    pub fn with_reductions(self, reductions: Reductions) -> Self {
        Self { reductions, ..self }
    }

    /// The kinds of fault to try in a program, or in a timeline.
    pub(crate) fn fault_kinds(self, is_program: bool) -> FaultKinds {
        let Options { faults, only_clients_fail, .. } = self.options;
        let is_tried = |kind: &FaultKind| match kind {
            _ if faults == 0 => false,
            // A timeline's client couldn't react to a lost write.
            FaultKind::RequestLost => is_program,
            _ => !(only_clients_fail && kind.is_of_service()),
        };
        self.fault_kinds.iter().filter(is_tried).collect()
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
