//! A fenced store, with the names of its rows and keys, and with values of any type.

use super::names::Names;
use crate::{
    ids::{KeyId, LockId, RowId, Value},
    store::{FencedStore, Policy, Read, Reason, Row, StoreSettings, WriteRequest},
    token::Token,
};
use std::{collections::BTreeMap, fmt};

/// The machine only asks whether a value equals a row's, so these two stand for all values.
const STORED_VALUE: Value = Value::Number(0);
const OTHER_VALUE: Value = Value::Number(1);

/// A [`WriteRequest`] with names, and without its value.
#[derive(Clone, Copy, Debug, Default)]
pub struct NamedRequest<'a> {
    /// The row to write to.
    pub row: &'a str,
    /// The fencing token.
    pub token: Option<Token>,
    /// The number of the operation under this token.
    pub operation: Option<u32>,
    /// The idempotency key.
    pub key: Option<&'a str>,
    /// What the client has read, from [`NamedStore::precondition`].
    pub read: Option<Read>,
}

/// The result of an accepted write.
#[derive(Clone, Debug)]
pub enum NamedAccepted<V> {
    /// The value was written. This is what the machine knows of its row now.
    Applied(Row),
    /// Nothing was written, because the key has been used before.
    Replayed {
        /// The row that the key's first write went to.
        row: String,
        /// The value of that write.
        value: V,
    },
}

/// At most one entry for each id of a [`Names`].
#[derive(Clone)]
struct ById<T>(Vec<Option<T>>);

impl<T> ById<T> {
    fn get(&self, id: u32) -> Option<&T> {
        self.0.get(id as usize)?.as_ref()
    }

    fn set(&mut self, id: u32, entry: T) {
        let index = id as usize;
        if index >= self.0.len() {
            self.0.resize_with(index + 1, || None);
        }
        self.0[index] = Some(entry);
    }

    /// Each entry with its name, in the order of the names.
    fn named<'a>(&'a self, names: &'a Names) -> impl Iterator<Item = (&'a str, &'a T)> {
        names.iter().filter_map(|(name, id)| Some((name, self.get(id)?)))
    }
}

/// A fenced store whose rows and keys have names. A clone serves as a backup.
#[derive(Clone)]
pub struct NamedStore<V> {
    machine: FencedStore,
    rows: Names,
    keys: Names,
    /// The value of each row.
    values: ById<V>,
    /// The row and the value of each key's first write. The machine records no values, which keeps the
    /// explorer's states small.
    recorded: ById<(String, V)>,
}

impl<V: fmt::Debug> fmt::Debug for NamedStore<V> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let watermarks: BTreeMap<&str, Token> = self
            .rows
            .iter()
            .filter_map(|(name, id)| Some((name, self.machine.row(RowId(id)).watermark?)))
            .collect();
        f.debug_struct("Store")
            .field("policy", &self.machine.policy())
            .field("values", &self.values.named(&self.rows).collect::<BTreeMap<_, _>>())
            .field("watermarks", &watermarks)
            .field("recorded", &self.recorded.named(&self.keys).collect::<BTreeMap<_, _>>())
            .finish()
    }
}

impl<V: Clone> NamedStore<V> {
    /// An empty store.
    #[must_use]
    pub fn new(policy: Policy) -> Self {
        Self {
            machine: FencedStore::new(StoreSettings::new(policy)),
            rows: Names::default(),
            keys: Names::default(),
            values: ById(Vec::new()),
            recorded: ById(Vec::new()),
        }
    }

    /// The policy that writes are checked against.
    #[must_use]
    pub fn policy(&self) -> Policy {
        self.machine.policy()
    }

    /// The value of a row.
    #[must_use]
    pub fn value(&self, row: &str) -> Option<&V> {
        self.values.get(self.rows.find(row)?)
    }

    /// What the machine knows of a row. For the row's value, use [`Self::value`].
    #[must_use]
    pub fn row(&self, row: &str) -> Row {
        self.rows.find(row).map(|id| self.machine.row(RowId(id))).unwrap_or_default()
    }

    /// The names of the rows that have a value or a watermark, in order.
    pub fn rows(&self) -> impl Iterator<Item = &str> {
        self.rows.iter().filter_map(|(name, id)| {
            let row = self.machine.row(RowId(id));
            (row.value.is_some() || row.watermark.is_some()).then_some(name)
        })
    }

    /// The recorded idempotency keys in order.
    pub fn keys(&self) -> impl Iterator<Item = &str> {
        self.recorded.named(&self.keys).map(|(key, _)| key)
    }

    /// The value of the first write with this key.
    #[must_use]
    pub fn recorded(&self, key: &str) -> Option<&V> {
        self.recorded.get(self.keys.find(key)?).map(|(_, value)| value)
    }

    /// Translates what a client has read, for the next write to this row.
    #[must_use]
    pub fn precondition(&self, row: &str, version: u32, value: Option<&V>) -> Read
    where
        V: PartialEq,
    {
        let stand_in = if value == self.value(row) { STORED_VALUE } else { OTHER_VALUE };
        Read { version, value: value.map(|_| stand_in) }
    }

    /// Calls [`FencedStore::check`].
    pub fn check(&mut self, request: NamedRequest<'_>) -> Result<(), Reason> {
        let numbered = self.numbered(request);
        self.machine.check(&numbered)
    }

    /// Calls [`FencedStore::write`], and keeps the value if the machine has applied the write.
    pub fn write(
        &mut self,
        request: NamedRequest<'_>,
        value: V,
    ) -> Result<NamedAccepted<V>, Reason> {
        let numbered = self.numbered(request);
        let accepted = self.machine.write(&numbered)?;

        if let Some(key) = numbered.key {
            if accepted.replayed {
                let (row, value) =
                    self.recorded.get(key.0).expect("the first write recorded it").clone();
                return Ok(NamedAccepted::Replayed { row, value });
            }
            if self.machine.has_recorded(&numbered) {
                self.recorded.set(key.0, (request.row.to_owned(), value.clone()));
            }
        }
        self.values.set(numbered.row.0, value);
        Ok(NamedAccepted::Applied(accepted.row))
    }

    /// Sets a row's value without any check, and leaves its watermark as it is.
    pub fn insert(&mut self, row: &str, value: V) {
        let numbered = self.numbered(NamedRequest { row, ..NamedRequest::default() });
        // In the machine, a write without a token would erase the watermark.
        if self.machine.row(numbered.row).watermark.is_none() {
            self.machine.apply(&numbered);
        }
        self.values.set(numbered.row.0, value);
    }

    /// Calls [`FencedStore::raise`].
    pub fn raise(&mut self, row: &str, token: Token) -> Result<(), Reason> {
        let row = self.row_id(row);
        self.machine.raise(LockId::default(), row, token)?;
        Ok(())
    }

    /// Calls [`FencedStore::restore`]. The store keeps its own policy.
    pub fn restore(&mut self, backup: &Self, keeps_watermarks: bool) {
        // Watermarks are merged by id, and the backup may know a row by another id.
        let own_id = |row: RowId| RowId(self.rows.id(backup.rows.name(row.0)));
        let image = backup.machine.image().with_row_ids(own_id);
        self.machine.restore(image, keeps_watermarks);

        self.values = ById(Vec::new());
        for (row, value) in backup.values.named(&backup.rows) {
            self.values.set(self.rows.id(row), value.clone());
        }
        self.keys = backup.keys.clone();
        self.recorded = backup.recorded.clone();
    }

    fn numbered(&mut self, request: NamedRequest<'_>) -> WriteRequest {
        WriteRequest {
            row: self.row_id(request.row),
            value: STORED_VALUE,
            token: request.token,
            operation: request.operation,
            key: request.key.map(|key| self.key_id(key)),
            read: request.read,
            ..WriteRequest::default()
        }
    }

    fn row_id(&mut self, name: &str) -> RowId {
        self.rows.forget(|| self.machine.row_ids().map(|row| row.0));
        RowId(self.rows.id(name))
    }

    fn key_id(&mut self, name: &str) -> KeyId {
        self.keys.forget(|| self.machine.keys().map(|key| key.0));
        KeyId(self.keys.id(name))
    }
}
