//! Why a call to a `LockService` failed.

use core::time::Duration;
use std::{error::Error, fmt};

/// Why a [`LockService`](super::LockService) denied a request, or refused a setting.
///
/// ```
/// use fencelab::{LockError, LockService};
/// use core::time::Duration;
///
/// let mut locks = LockService::new(Duration::from_secs(10))?;
/// locks.acquire("report", "A")?;
/// assert_eq!(locks.acquire("report", "B"), Err(LockError::Held { by: "A".into() }));
/// # Ok::<(), LockError>(())
/// ```
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub enum LockError {
    /// A lease on this lock is still valid.
    Held {
        /// The holder, which may be the client that asks.
        by: String,
    },
    /// The lease has expired, was released, or was lost in a restore.
    NotHolder,
    /// The lock's counter has run out of numbers.
    NoTokenLeft,
    /// Virtual time, a client's clock or the end of a lease would go beyond 24 hours.
    TimeLimit,
    /// This lease length isn't a whole number of milliseconds from 1 ms to 24 hours.
    InvalidLease(Duration),
    /// This number of bits isn't from 1 to 63.
    InvalidBits(u32),
}

impl fmt::Display for LockError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Held { by } => write!(f, "the lock is held by {by:?}"),
            Self::NotHolder => f.write_str("the lease has ended"),
            Self::NoTokenLeft => f.write_str("the lock's counter has run out of tokens"),
            Self::TimeLimit => f.write_str(
                "virtual time starts at zero and ends after 24 hours: no lease or client's clock can go beyond that",
            ),
            Self::InvalidLease(lease) => {
                write!(f, "a lease lasts whole milliseconds from 1 ms to 24 hours, not {lease:?}")
            }
            Self::InvalidBits(bits) => {
                write!(f, "tokens can be narrowed from 64 bits to between 1 and 63, not to {bits}")
            }
        }
    }
}

impl Error for LockError {}
