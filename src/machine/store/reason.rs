//! The reasons why a store rejects a write.

use crate::token::Token;
use std::{error::Error, fmt};

/// Why a write was rejected. A database that answers "0 rows" or a store that answers 412 doesn't
/// tell you which of these it was.
///
/// ```
/// use fencelab::{Policy, Reason, Store, Token};
///
/// let mut prices = Store::new(Policy::Greater);
/// prices.write("kettle", 95, Token(42))?;
/// assert_eq!(prices.write("kettle", 90, Token(41)), Err(Reason::Stale { seen: Token(42) }));
/// assert_eq!(prices.write("kettle", 95, Token(42)), Err(Reason::Duplicate { seen: Token(42) }));
/// # Ok::<(), Reason>(())
/// ```
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(rename_all = "kebab-case", tag = "kind"))]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Reason {
    /// The store has seen a newer token on this row.
    Stale {
        /// The watermark: the highest token seen.
        seen: Token,
    },
    /// The store has seen this token already, and the policy accepts each token only once.
    Duplicate {
        /// The watermark, equal to the token of the write.
        seen: Token,
    },
    /// The write has no token, and the policy requires one.
    Missing,
    /// The token isn't that of the holder, as far as the store knows.
    NotHolder {
        /// The token that it would accept. `None` if it keeps the lock, and the lock is free.
        holder: Option<Token>,
    },
    /// This operation number or a higher one has been used under this token.
    OldOperation {
        /// The highest number seen.
        last: u32,
    },
    /// The write has no idempotency key, and the policy requires one.
    NoKey,
    /// The idempotency key has been used for a write to another row.
    // A timeline's store takes that for a repeat.
    #[cfg_attr(feature = "typescript", ts(skip))]
    KeyReused,
    /// The row has changed since the client read it.
    Changed {
        /// Its current version.
        version: u32,
    },
    /// The row already has a value.
    Exists,
    /// The row doesn't exist, and the store doesn't create rows.
    NoRow,
    /// The row's watermark is NULL. No comparison with NULL is ever true.
    Null,
    /// The row would hold less than the minimum that the write names.
    BelowMin {
        /// What it would hold. JSON has it as a string, like other numbers in a store.
        #[cfg_attr(feature = "serde", serde(serialize_with = "crate::ids::as_string"))]
        #[cfg_attr(feature = "serde", serde(deserialize_with = "crate::ids::from_string"))]
        #[cfg_attr(feature = "typescript", ts(type = "string"))]
        result: i64,
    },
}

impl fmt::Display for Reason {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Stale { seen } => write!(f, "the store has seen a newer token, {seen}"),
            Self::Duplicate { seen } => write!(f, "token {seen} has been used already"),
            Self::Missing => f.write_str("the write has no token"),
            Self::NotHolder { holder: Some(holder) } => {
                write!(f, "the store takes only the holder's token, {holder}")
            }
            Self::NotHolder { holder: None } => f.write_str("nobody holds the lock"),
            Self::OldOperation { last } => {
                write!(f, "operation {last} has been done under this token: a later one is needed")
            }
            Self::NoKey => f.write_str("the write has no idempotency key"),
            Self::KeyReused => f.write_str("the idempotency key has been used for another row"),
            Self::Changed { version } => {
                write!(f, "the row has changed since it was read: it has version {version} now")
            }
            Self::Exists => f.write_str("the row has a value already"),
            Self::NoRow => f.write_str("there is no such row"),
            Self::Null => {
                f.write_str("the row's watermark is NULL, and no token is newer than that")
            }
            Self::BelowMin { result } => {
                write!(f, "not enough is left: the row would hold {result}")
            }
        }
    }
}

impl Error for Reason {}
