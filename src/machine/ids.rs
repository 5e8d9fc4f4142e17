//! Numeric ids for the clients, locks, stores, rows and values of a timeline.
//!
//! The state machines never see a name. Names live in the [`Cast`], so that the state stays small
//! and comparable, and text from a link is only ever looked up, never interpreted.

use crate::printable::Printable;

macro_rules! id {
    ($(#[$doc:meta])* $name:ident) => {
        $(#[$doc])*
        #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
        #[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
        #[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(type = "string"))]
        pub struct $name(pub u32);

        impl $name {
            /// The index of its name in the [`Cast`].
            #[must_use]
            pub fn index(self) -> usize {
                self.0 as usize
            }
        }
    };
}

id!(
    /// A process that acquires leases and writes to stores.
    ClientId
);
id!(
    /// A key of the lock service. Each lock has its own lease.
    LockId
);
id!(
    /// A store that clients write to.
    StoreId
);
id!(
    /// A row (an object, a file) in a store. It has its own watermark unless the store's scope says
    /// otherwise.
    RowId
);
id!(
    /// A text that can be written.
    ValueId
);
id!(
    /// An idempotency key.
    KeyId
);
id!(
    /// A task: writes to several stores that belong together.
    TaskId
);

/// The value of a row.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize), serde(untagged))]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Value {
    /// A text. JSON has its index in [`Cast::values`].
    Text(ValueId),
    /// A number. JSON has it as a string, to tell it from an index.
    Number(
        #[cfg_attr(feature = "serde", serde(serialize_with = "as_string"))]
        #[cfg_attr(feature = "typescript", ts(type = "string"))]
        i64,
    ),
}

#[cfg(feature = "serde")]
pub(crate) fn as_string<S: serde::Serializer>(
    number: &i64,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    serializer.collect_str(number)
}

#[cfg(feature = "serde")]
pub(crate) fn from_string<'de, D: serde::Deserializer<'de>>(
    deserializer: D,
) -> Result<i64, D::Error> {
    let digits: String = serde::Deserialize::deserialize(deserializer)?;
    digits.parse().map_err(serde::de::Error::custom)
}

impl Value {
    /// The value as a number. A text counts as 0.
    #[must_use]
    pub fn number(self) -> i64 {
        match self {
            Self::Text(_) => 0,
            Self::Number(number) => number,
        }
    }

    /// The sum of both numbers, or the nearest one that fits into 64 bits.
    #[must_use]
    pub fn plus(self, other: Self) -> Self {
        Self::Number(self.number().saturating_add(other.number()))
    }
}

impl Default for Value {
    fn default() -> Self {
        Self::Number(0)
    }
}

/// The names behind the ids, each list in order of first appearance.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Cast {
    /// Names of the clients.
    pub clients: Vec<String>,
    /// Names of the locks.
    pub locks: Vec<String>,
    /// Names of the stores.
    pub stores: Vec<String>,
    /// Names of the rows. Row 0 is the default, for writes that name no row.
    pub rows: Vec<String>,
    /// The values that are written, except numbers.
    pub values: Vec<String>,
    /// The idempotency keys.
    pub keys: Vec<String>,
    /// Names of the tasks.
    pub tasks: Vec<String>,
}

impl Cast {
    /// The name of a client.
    #[must_use]
    pub fn client(&self, id: ClientId) -> Printable<'_> {
        name(&self.clients, id.index())
    }

    /// The name of a lock.
    #[must_use]
    pub fn lock(&self, id: LockId) -> Printable<'_> {
        name(&self.locks, id.index())
    }

    /// The name of a store.
    #[must_use]
    pub fn store(&self, id: StoreId) -> Printable<'_> {
        name(&self.stores, id.index())
    }

    /// The name of a row.
    #[must_use]
    pub fn row(&self, id: RowId) -> Printable<'_> {
        name(&self.rows, id.index())
    }

    /// An idempotency key, as written in the timeline.
    #[must_use]
    pub fn key(&self, id: KeyId) -> Printable<'_> {
        name(&self.keys, id.index())
    }

    /// The name of a task.
    #[must_use]
    pub fn task(&self, id: TaskId) -> Printable<'_> {
        name(&self.tasks, id.index())
    }

    /// A text that is written.
    #[must_use]
    pub fn text(&self, id: ValueId) -> Printable<'_> {
        name(&self.values, id.index())
    }

    /// A value, as written in the timeline.
    #[must_use]
    pub fn value(&self, value: Value) -> String {
        match value {
            Value::Text(id) => self.text(id).to_string(),
            Value::Number(number) => number.to_string(),
        }
    }
}

/// An id from another cast has no name here; it prints as `?` instead of panicking.
fn name(list: &[String], index: usize) -> Printable<'_> {
    Printable(list.get(index).map_or("?", String::as_str))
}
