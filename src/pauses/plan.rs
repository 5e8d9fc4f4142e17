//! What a test asks for, and the limits of a test.

use crate::{facade::Store, ids::ValueId, lang::Lang, time::Ms, timeline::ast::Harm, word::words};

/// The lease of a request that names none, as in a timeline.
pub(super) const DEFAULT_LEASE: Ms = Ms(10_000);
/// A run is a timeline, which ends after a day. That has to hold a paused worker's lease and a crashed one's.
pub(super) const LEASE_MAX: Ms = Ms(8 * 60 * 60 * 1_000);
/// Lines in the timeline of one run. Repeated denials and reads take none.
pub(super) const STEPS_MAX: usize = 10_000;
/// Requests in one run, and timers that fire in it: this many of each.
pub(super) const TURNS_MAX: u32 = 100_000;
/// Requests in all runs together.
pub(super) const REQUESTS_MAX: u32 = 1_000_000;

words! {
    /// A fault that a run can have beside its pause.
    #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
    pub enum Fault;

    /// A worker stops for good at one of its requests. Its leases stay until they expire.
    Crash = "crash",
    /// The store applies a write, and its reply gets lost.
    LostReply = "lost-reply",
}

/// The settings of one test.
#[derive(Clone, Debug)]
pub struct Plan {
    /// The workers' names.
    pub workers: Vec<String>,
    /// The store at the start of each run. The driver keeps the values, and gives equal values the same id.
    pub store: Store<ValueId>,
    /// The kinds of fault to try.
    pub faults: Vec<Fault>,
    /// The harm that doesn't fail the test.
    pub allowed: Vec<Harm>,
    /// Whether the user's own check runs after each run.
    pub has_check: bool,
    /// The only run to try, as a failure has named it.
    pub replay: Option<String>,
    /// The language of the result.
    pub lang: Lang,
}

impl Plan {
    pub(super) fn tries(&self, fault: Fault) -> bool {
        self.faults.contains(&fault)
    }
}
