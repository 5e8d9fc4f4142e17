//! What has to be said along with an answer.

use super::problem::Problem;
use crate::{
    ids::{ClientId, LockId},
    timeline::ast::Harm,
};

/// Something that doesn't change the answer, but that its reader has to know. The answer's sentence has each of these.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub enum Caveat {
    /// Crashes were tried, and one would leave this lock held for ever.
    StuckAfterCrash(LockId),
    /// The text's `allow` lines accept this harm, so it doesn't make the text broken.
    Allowed(Vec<Harm>),
    /// The text's goals hold in every order, and only this harm makes it broken.
    GoalsHold(Vec<Problem>),
    /// The only harm is that jobs without a name overlap, which no lease prevents if pauses can be long.
    OnlyOverlap,
    /// If a later write were computed from the read on this line, counted from 0, the text could go wrong.
    AssumesBlindWrite(u32),
    /// In the first example, a client is denied a lock, and goes on as if it had got it.
    IgnoredDenial {
        /// The client that goes on.
        client: ClientId,
        /// The line of its request, from 0.
        line: u32,
    },
    /// Short pauses were asked for, but the text's own run does harm with a long one.
    ShortPausesDropped,
    /// No write is ever late, but a store can reject the lock's holder for a conflict.
    HolderRejected,
    /// The text is safe, but in its own run a client releases a lock that another one holds.
    ForeignRelease {
        /// The client that releases the lock.
        client: ClientId,
        /// The client that holds it.
        holder: ClientId,
    },
    /// The text is safe, but in some other order a client releases a lock that another one holds.
    ForeignReleasePossible,
    /// The text is safe, but none of its writes was accepted in any order.
    NoWriteAccepted,
    /// The program is safe, but no order has reached the requests or jobs on these lines, counted from 0.
    Unreached(Vec<u32>),
}

/// Where the explorer tries less than everything.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub enum Bound {
    /// A token from a clock is only tried below, equal to and above each known one.
    ClockValues,
    /// A store with a gap writes in the order in which it has checked.
    Gap,
    /// Some orders were left out because they don't fit the lengths of leases, jobs, gaps and outages.
    Lengths,
    /// Harm was found in an order that no timeline could show. If that harm would decide, the answer isn't "safe".
    Unconfirmed,
    /// The examples have all times of the text multiplied by one factor, to fit between a millisecond and a day.
    Scaled,
    /// An example sets a lock's clock forward, since waiting for its lease to expire would take more than a day.
    SkippedTime,
}
