//! What a `Store` is told, and what it answers.

use crate::token::Token;

/// A write with all that it can name, apart from its value. A store ignores what its policy doesn't ask for.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct StoreRequest<'a, V> {
    /// The row to write to.
    pub row: &'a str,
    /// The fencing token.
    pub token: Option<Token>,
    /// The number of the operation under this token. `None` counts as 1.
    pub operation: Option<u32>,
    /// The idempotency key.
    pub key: Option<&'a str>,
    /// The precondition: the row as the client has read it.
    pub read: Option<&'a Versioned<V>>,
}

impl<'a, V> StoreRequest<'a, V> {
    /// A request that names only its row and its token.
    #[must_use]
    pub fn new(row: &'a str, token: Option<Token>) -> Self {
        Self { row, token, operation: None, key: None, read: None }
    }
}

/// What an accepted write with an idempotency key did.
///
/// ```
/// use fencelab::{Policy, Store, Token, Written};
///
/// let mut store = Store::new(Policy::Keyed);
/// assert_eq!(store.write_with_key("total", 100, Token(42), "k1")?, Written::Applied(100));
/// assert_eq!(store.write_with_key("total", 200, Token(43), "k2")?, Written::Applied(200));
///
/// assert_eq!(store.write_with_key("total", 100, Token(42), "k1")?, Written::Replayed(100));
/// assert_eq!(store.get("total"), Some(&200));
/// # Ok::<(), fencelab::Reason>(())
/// ```
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(rename_all = "kebab-case"))]
pub enum Written<V> {
    /// The store wrote this value.
    Applied(V),
    /// The store wrote nothing, because it knows the key. This is the value of the key's first write.
    Replayed(V),
}

impl<V> Written<V> {
    /// The value that the key stands for, whichever try wrote it.
    pub fn into_inner(self) -> V {
        match self {
            Self::Applied(value) | Self::Replayed(value) => value,
        }
    }
}

/// A row as a client has read it, for a [`write_if_unchanged`](super::Store::write_if_unchanged) to the same row.
///
/// ```
/// use fencelab::{Policy, Reason, Store};
///
/// let mut stock = Store::new(Policy::Version).with_row("kettle", 5);
/// let read = stock.get_versioned("kettle");
/// assert_eq!(read.value, Some(5));
///
/// stock.write_if_unchanged("kettle", 4, &read)?;
/// assert_eq!(stock.write_if_unchanged("kettle", 4, &read), Err(Reason::Changed { version: 2 }));
/// # Ok::<(), Reason>(())
/// ```
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(bound(serialize = "V: serde::Serialize")))]
#[cfg_attr(feature = "serde", serde(bound(deserialize = "V: serde::Deserialize<'de>")))]
pub struct Versioned<V> {
    /// The value, if the row had one.
    #[cfg_attr(feature = "serde", serde(with = "as_list"))]
    pub value: Option<V>,
    /// How often the row had been written.
    pub version: u32,
}

/// The values, watermarks and idempotency keys of a [`Store`](super::Store) at one moment.
///
/// ```
/// use fencelab::{Policy, Store, Token};
///
/// let mut prices = Store::new(Policy::Greater);
/// let backup = prices.backup();
/// prices.write("product 7", 95, Token(42))?;
///
/// prices.restore(&backup);
/// assert!(prices.write("product 7", 90, Token(41)).is_ok()); // the store has forgotten 42
/// # Ok::<(), fencelab::Reason>(())
/// ```
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct StoreBackup<V> {
    /// The rows that have a value or a watermark, sorted by name.
    pub rows: Vec<StoredRow<V>>,
    /// The writes with an idempotency key, sorted by key.
    pub recorded: Vec<RecordedWrite<V>>,
}

/// A row with all that its store knows of it.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "serde", serde(bound(serialize = "V: serde::Serialize")))]
#[cfg_attr(feature = "serde", serde(bound(deserialize = "V: serde::Deserialize<'de>")))]
pub struct StoredRow<V> {
    /// The name of the row.
    pub name: String,
    /// The value, unless the row has only been raised.
    #[cfg_attr(feature = "serde", serde(with = "as_list"))]
    pub value: Option<V>,
    /// The highest token that the row has seen.
    pub watermark: Option<Token>,
    /// How often the row has been written.
    pub version: u32,
    /// Under [`Policy::Operation`](crate::Policy::Operation), the latest operation with that token. After a raise, it's 0.
    pub operation: Option<u32>,
}

/// The first write with an idempotency key.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
pub struct RecordedWrite<V> {
    /// The idempotency key.
    pub key: String,
    /// The row that the write went to.
    pub row: String,
    /// The value that it wrote.
    pub value: V,
}

/// Serialises a row's value as a list of at most one, because JSON can't tell a value of `null` from none.
#[cfg(feature = "serde")]
mod as_list {
    use serde::{Deserialize, Deserializer, Serialize, Serializer};

    pub fn serialize<V: Serialize, S: Serializer>(
        value: &Option<V>,
        serializer: S,
    ) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(value)
    }

    pub fn deserialize<'de, V: Deserialize<'de>, D: Deserializer<'de>>(
        deserializer: D,
    ) -> Result<Option<V>, D::Error> {
        Ok(Vec::deserialize(deserializer)?.pop())
    }
}
