//! `Store`: a fenced store with named rows and the caller's own values.

use super::{
    named::Named,
    store_data::{RecordedWrite, StoreBackup, StoreRequest, StoredRow, Versioned, Written},
};
use crate::{
    ids::{KeyId, LockId, RowId, Value},
    store::{FencedStore, Policy, Read, Reason, Row, StoreImage, StoreSettings, WriteRequest},
    token::Token,
};
use std::fmt;

/// The machine only asks whether a value equals a row's, so these two stand for all values.
const STORED_VALUE: Value = Value::Number(0);
const OTHER_VALUE: Value = Value::Number(1);

/// A store for teaching and for tests, which checks a token and writes in one atomic step.
///
/// Each row has a value of any `Clone` type, and a *watermark*: the highest token that it has seen. The
/// store lives in memory, so it can't guard data that you keep elsewhere. A [`FencedStore`](crate::FencedStore)
/// makes every decision.
///
/// ```
/// use fencelab::{Policy, Reason, Store, Token};
///
/// let mut orders = Store::new(Policy::Greater);
/// orders.write("order 1", "shipped", Token(42))?;
///
/// let late = orders.write("order 1", "packed", Token(41));
/// assert_eq!(late, Err(Reason::Stale { seen: Token(42) }));
/// assert_eq!(orders.get("order 1"), Some(&"shipped"));
/// # Ok::<(), Reason>(())
/// ```
///
/// # Choosing a policy
///
/// | you want | policy | write with |
/// |---|---|---|
/// | one write to a row per grant | [`Policy::Greater`] | [`write`](Self::write) |
/// | several writes per grant | [`Policy::Operation`] | [`write_with_operation`](Self::write_with_operation) |
/// | to read and then write, and to retry | [`Policy::Keyed`] | [`raise`](Self::raise) before reading, then [`write_with_key`](Self::write_with_key) |
/// | no fence, to watch a test fail | [`Policy::Any`] | any of these |
/// | compare-and-set, which isn't a fence | [`Policy::Version`] | [`write_if_unchanged`](Self::write_if_unchanged) |
///
/// The policy alone says what is checked: a key or an operation number that it doesn't ask for is
/// ignored. A rejected call changes nothing.
///
/// A store is a collection like `BTreeMap`, so a clone is a copy. To share one between tasks, put it into an
/// `Arc<Mutex<_>>`. Two stores are equal if their policies and their [backups](Self::backup) are.
#[derive(Clone)]
pub struct Store<V> {
    machine: FencedStore,
    rows: Named<RowEntry<V>>,
    /// The machine records no values, which keeps the explorer's states small.
    keys: Named<KeyEntry<V>>,
}

#[derive(Clone)]
struct RowEntry<V> {
    id: RowId,
    value: Option<V>,
}

#[derive(Clone)]
struct KeyEntry<V> {
    row: String,
    value: V,
}

impl<V: Clone + PartialEq> PartialEq for Store<V> {
    fn eq(&self, other: &Self) -> bool {
        self.policy() == other.policy() && self.backup() == other.backup()
    }
}

impl<V: Clone + fmt::Debug> fmt::Debug for Store<V> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let StoreBackup { rows, recorded } = self.backup();
        f.debug_struct("Store")
            .field("policy", &self.policy())
            .field("rows", &rows)
            .field("recorded", &recorded)
            .finish()
    }
}

impl<V: Clone> Store<V> {
    /// Creates an empty store. The first write to a row creates that row.
    #[must_use]
    pub fn new(policy: Policy) -> Self {
        let machine = FencedStore::new(StoreSettings::new(policy));
        Self { machine, rows: Named::new(), keys: Named::new() }
    }

    /// The policy that writes are checked against.
    #[must_use]
    pub fn policy(&self) -> Policy {
        self.machine.policy()
    }

    /// Sets up a row with this value, without a token. A row that has a watermark keeps it.
    #[must_use]
    pub fn with_row(mut self, row: &str, value: V) -> Self {
        let id = self.row_id(row);
        // In the machine, a write without a token would erase the watermark.
        if self.machine.row(id).watermark.is_none() {
            self.machine.apply(&WriteRequest { row: id, ..WriteRequest::default() });
        }
        self.add_row(row).value = Some(value);
        self
    }

    /// The value of a row. Reads aren't fenced: [`raise`](Self::raise) first if you'll write
    /// something that depends on this value.
    #[must_use]
    pub fn get(&self, row: &str) -> Option<&V> {
        self.rows.get(row)?.value.as_ref()
    }

    /// The highest token that a row has seen, if the policy keeps tokens. With [`Policy::Holder`], it's
    /// the token that was raised last.
    #[must_use]
    pub fn watermark(&self, row: &str) -> Option<Token> {
        self.machine.row(self.row_id(row)).watermark
    }

    /// The names of the rows that have a value or a watermark, in order.
    pub fn rows(&self) -> impl Iterator<Item = &str> {
        self.used_rows().map(|(name, _)| name)
    }

    /// The idempotency keys that have a [recorded](Self::recorded) value, in order.
    pub fn keys(&self) -> impl Iterator<Item = &str> {
        self.keys.iter().map(|(key, _)| key)
    }

    /// Checks the token and writes, in one atomic step.
    ///
    /// # Errors
    /// [`Reason::Stale`] if the row has seen a higher token. With [`Policy::Greater`],
    /// [`Reason::Duplicate`] if it has seen this one. Other policies have their own [`Reason`]s.
    /// [`Reason::NoRow`] for the empty name, once the store has a row with another.
    pub fn write(&mut self, row: &str, value: V, token: Token) -> Result<(), Reason> {
        self.apply(&StoreRequest::new(row, Some(token)), None, value)?;
        Ok(())
    }

    /// Writes with an operation number, for [`Policy::Operation`]. Count from 1 under each token. A plain
    /// [`write`](Self::write) counts as operation 1.
    ///
    /// # Errors
    /// [`Reason::Stale`] if the row has seen a higher token. [`Reason::OldOperation`] if it has seen
    /// this number or a higher one under this token.
    pub fn write_with_operation(
        &mut self,
        row: &str,
        value: V,
        token: Token,
        operation: u32,
    ) -> Result<(), Reason> {
        let operation = Some(operation);
        self.apply(
            &StoreRequest { operation, ..StoreRequest::new(row, Some(token)) },
            None,
            value,
        )?;
        Ok(())
    }

    /// Writes with an idempotency key, for [`Policy::Keyed`] and [`Policy::KeyOnce`].
    ///
    /// A key names one write in the whole store. A repeat gets its [recorded
    /// result](Written::Replayed), whatever value and token come with it, and changes nothing,
    /// not even the watermark. Any other policy ignores the key, and can apply a retry again.
    ///
    /// # Errors
    /// [`Reason::Stale`] if the key is new, and the row has seen a higher token.
    /// [`Reason::KeyReused`] if the key has been used for another row.
    pub fn write_with_key(
        &mut self,
        row: &str,
        value: V,
        token: Token,
        key: &str,
    ) -> Result<Written<V>, Reason> {
        let request = StoreRequest { key: Some(key), ..StoreRequest::new(row, Some(token)) };
        self.apply(&request, None, value)
    }

    /// The value that was written with an idempotency key. A retry can look here before it decides
    /// anything, such as that the balance is too low.
    #[must_use]
    pub fn recorded(&self, key: &str) -> Option<&V> {
        self.keys.get(key).map(|entry| &entry.value)
    }

    /// Raises a row's watermark without writing, so that lower tokens are rejected from now on.
    ///
    /// With [`Policy::Greater`], a raise uses the token up, and your own write is then rejected. To
    /// raise and then write, choose [`Policy::Keyed`] or [`Policy::Operation`].
    ///
    /// # Errors
    /// [`Reason::Stale`] if the row has seen a higher token. An equal token is accepted, so a raise
    /// doesn't notice a lock service that repeats its tokens. [`Policy::Holder`] doesn't order
    /// tokens, and accepts a lower one, too.
    pub fn raise(&mut self, row: &str, token: Token) -> Result<(), Reason> {
        self.check_name(row)?;
        self.machine.raise(LockId::default(), self.row_id(row), token)?;
        self.add_row(row);
        Ok(())
    }

    /// The value of a row with its version, for [`write_if_unchanged`](Self::write_if_unchanged).
    #[must_use]
    pub fn get_versioned(&self, row: &str) -> Versioned<V> {
        let version = self.machine.row(self.row_id(row)).version;
        Versioned { value: self.get(row).cloned(), version }
    }

    /// Writes with a precondition in place of a token, for [`Policy::Version`] and
    /// [`Policy::Content`]. Like object stores, those two accept any write that has no precondition.
    ///
    /// # Errors
    /// [`Reason::Changed`] if the row is no longer as it was read. [`Reason::Missing`] or
    /// [`Reason::NoKey`] if the policy needs a token or a key.
    pub fn write_if_unchanged(
        &mut self,
        row: &str,
        value: V,
        read: &Versioned<V>,
    ) -> Result<(), Reason>
    where
        V: PartialEq,
    {
        self.submit(&StoreRequest { read: Some(read), ..StoreRequest::new(row, None) }, value)?;
        Ok(())
    }

    /// Checks and writes, with all that a request can name.
    ///
    /// # Errors
    /// The [`Reason`] for the rejection.
    pub fn submit(&mut self, request: &StoreRequest<'_, V>, value: V) -> Result<Written<V>, Reason>
    where
        V: PartialEq,
    {
        self.apply(request, self.precondition(request), value)
    }

    /// Checks whether a write would be accepted now. Nothing changes.
    ///
    /// # Errors
    /// The [`Reason`] for which it would be rejected.
    pub fn check(&self, request: &StoreRequest<'_, V>) -> Result<(), Reason>
    where
        V: PartialEq,
    {
        self.machine.check(&self.for_machine(request, self.precondition(request))?)
    }

    /// Copies all values, watermarks and idempotency keys.
    #[must_use]
    pub fn backup(&self) -> StoreBackup<V> {
        let mut backup = StoreBackup { rows: Vec::new(), recorded: Vec::new() };
        let counts_operations = self.policy() == Policy::Operation;
        for (name, entry) in self.used_rows() {
            let Row { watermark, version, .. } = self.machine.row(entry.id);
            backup.rows.push(StoredRow {
                name: name.to_owned(),
                value: entry.value.clone(),
                watermark,
                version,
                operation: counts_operations.then(|| self.machine.last_operation(entry.id)),
            });
        }
        for (key, entry) in self.keys.iter() {
            let KeyEntry { row, value } = entry.clone();
            backup.recorded.push(RecordedWrite { key: key.to_owned(), row, value });
        }
        backup
    }

    /// Goes back to a backup's values, watermarks and keys. The policy stays, and the backup may come
    /// from another store.
    ///
    /// Stale tokens are accepted again, until you [`raise`](Self::raise) each row with a new token.
    pub fn restore(&mut self, backup: &StoreBackup<V>) {
        self.load(backup, false);
    }

    /// Goes back to a backup's values and keys, but lowers no watermark. Stale tokens stay out, though
    /// the writes since the backup are still lost.
    pub fn restore_keeping_watermarks(&mut self, backup: &StoreBackup<V>) {
        self.load(backup, true);
    }

    fn load(&mut self, backup: &StoreBackup<V>, keeps_watermarks: bool) {
        let own_rows = self.rows.entries_mut();
        // The machine's maps are sorted vectors, so filling them in the order of the ids takes linear time.
        let mut by_id = vec![None; own_rows.len() + backup.rows.len()];
        for entry in own_rows {
            entry.value = None;
        }
        for row in &backup.rows {
            let entry = self.add_row(&row.name);
            entry.value.clone_from(&row.value);
            by_id[entry.id.index()] = Some((entry.id, row));
        }

        let mut image = StoreImage::default();
        for (id, row) in by_id.into_iter().flatten() {
            let StoredRow { watermark, version, operation, .. } = *row;
            let value = row.value.as_ref().map(|_| STORED_VALUE);
            // Under the other policies, a write counts as operation 1.
            let operation = operation.unwrap_or(1);
            image.add_row(id, Row { value, watermark, version, ..Row::default() }, operation);
        }

        self.keys = Named::new();
        for RecordedWrite { key, row, value } in &backup.recorded {
            image.add_key(KeyId(self.keys.id(key)), self.add_row(row).id);
            self.keys.get_or_add(key, |_| KeyEntry { row: row.clone(), value: value.clone() });
        }
        self.machine.restore(image, keeps_watermarks);
    }

    /// Lets the machine decide, and keeps the value if it has applied the write.
    fn apply(
        &mut self,
        request: &StoreRequest<'_, V>,
        read: Option<Read>,
        value: V,
    ) -> Result<Written<V>, Reason> {
        let offer = self.for_machine(request, read)?;
        let accepted = self.machine.write(&offer)?;

        if let Some(key) = request.key
            && self.machine.has_recorded(&offer)
        {
            let first_write = |_| KeyEntry { row: request.row.to_owned(), value: value.clone() };
            let recorded = self.keys.get_or_add(key, first_write);
            if accepted.replayed {
                return Ok(Written::Replayed(recorded.value.clone()));
            }
        }
        self.add_row(request.row).value = Some(value.clone());
        Ok(Written::Applied(value))
    }

    fn for_machine(
        &self,
        request: &StoreRequest<'_, V>,
        read: Option<Read>,
    ) -> Result<WriteRequest, Reason> {
        self.check_name(request.row)?;
        Ok(WriteRequest {
            row: self.row_id(request.row),
            value: STORED_VALUE,
            token: request.token,
            operation: request.operation,
            key: request.key.map(|key| KeyId(self.keys.id(key))),
            read,
            ..WriteRequest::default()
        })
    }

    fn precondition(&self, request: &StoreRequest<'_, V>) -> Option<Read>
    where
        V: PartialEq,
    {
        let Versioned { value, version } = request.read?;
        let is_current = value.as_ref() == self.get(request.row);
        let stand_in = if is_current { STORED_VALUE } else { OTHER_VALUE };
        Some(Read { version: *version, value: value.as_ref().map(|_| stand_in) })
    }

    /// Among named rows, a request without a name is a slip, and no row's watermark would stop it.
    fn check_name(&self, row: &str) -> Result<(), Reason> {
        if row.is_empty() && self.rows.iter().any(|(name, _)| !name.is_empty()) {
            return Err(Reason::NoRow);
        }
        Ok(())
    }

    fn used_rows(&self) -> impl Iterator<Item = (&str, &RowEntry<V>)> {
        self.rows.iter().filter(|(_, entry)| {
            entry.value.is_some() || self.machine.row(entry.id).watermark.is_some()
        })
    }

    /// A new row is added only once a request is accepted, so rejections take no memory.
    fn row_id(&self, row: &str) -> RowId {
        RowId(self.rows.id(row))
    }

    fn add_row(&mut self, row: &str) -> &mut RowEntry<V> {
        self.rows.get_or_add(row, |id| RowEntry { id: RowId(id), value: None })
    }
}
