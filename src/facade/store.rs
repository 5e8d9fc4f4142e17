//! `Store`: a fenced store with named rows and the caller's own values.

use crate::{
    named::{NamedAccepted, NamedRequest, NamedStore},
    store::{Policy, Reason},
    token::Token,
};
use std::fmt;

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
#[derive(Clone)]
pub struct Store<V> {
    named: NamedStore<V>,
}

impl<V: fmt::Debug> fmt::Debug for Store<V> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.named.fmt(f)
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

/// A row as a client has read it, for a [`Store::write_if_unchanged`] to the same row.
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
#[non_exhaustive]
pub struct Versioned<V> {
    /// The value, if the row had one.
    pub value: Option<V>,
    /// How often the row had been written.
    pub version: u32,
}

/// The values, watermarks and idempotency keys of a [`Store`] at one moment.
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
#[derive(Clone, Debug)]
pub struct StoreBackup<V> {
    named: NamedStore<V>,
}

impl<V: Clone> Store<V> {
    /// Creates an empty store. The first write to a row creates that row.
    #[must_use]
    pub fn new(policy: Policy) -> Self {
        Self { named: NamedStore::new(policy) }
    }

    /// Sets up a row with this value, without a token. A row that has a watermark keeps it.
    #[must_use]
    pub fn with_row(mut self, row: &str, value: V) -> Self {
        self.named.insert(row, value);
        self
    }

    /// The value of a row. Reads aren't fenced: [`raise`](Self::raise) first if you'll write
    /// something that depends on this value.
    #[must_use]
    pub fn get(&self, row: &str) -> Option<&V> {
        self.named.value(row)
    }

    /// The highest token that a row has seen, if the policy keeps tokens. With [`Policy::Holder`], it's
    /// the token that was raised last.
    #[must_use]
    pub fn watermark(&self, row: &str) -> Option<Token> {
        self.named.row(row).watermark
    }

    /// The names of the rows that have a value or a watermark, in order.
    pub fn rows(&self) -> impl Iterator<Item = &str> {
        self.named.rows()
    }

    /// The idempotency keys that have a [recorded](Self::recorded) value, in order.
    pub fn keys(&self) -> impl Iterator<Item = &str> {
        self.named.keys()
    }

    /// Checks the token and writes, in one atomic step.
    ///
    /// # Errors
    /// [`Reason::Stale`] if the row has seen a higher token. With [`Policy::Greater`],
    /// [`Reason::Duplicate`] if it has seen this one. Other policies have their own [`Reason`]s.
    pub fn write(&mut self, row: &str, value: V, token: Token) -> Result<(), Reason> {
        self.named.write(request(row, token), value)?;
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
        let request = NamedRequest { operation: Some(operation), ..request(row, token) };
        self.named.write(request, value)?;
        Ok(())
    }

    /// Writes with an idempotency key, for [`Policy::Keyed`] and [`Policy::KeyOnce`].
    ///
    /// A key names one write in the whole store. A known key gets its [recorded
    /// result](Written::Replayed), whatever row, value and token come with it, and changes nothing,
    /// not even the watermark. Any other policy ignores the key, and can apply a retry again.
    ///
    /// # Errors
    /// [`Reason::Stale`] if the key is new, and the row has seen a higher token.
    pub fn write_with_key(
        &mut self,
        row: &str,
        value: V,
        token: Token,
        key: &str,
    ) -> Result<Written<V>, Reason> {
        let request = NamedRequest { key: Some(key), ..request(row, token) };
        match self.named.write(request, value.clone())? {
            NamedAccepted::Applied(_) => Ok(Written::Applied(value)),
            NamedAccepted::Replayed { value, .. } => Ok(Written::Replayed(value)),
        }
    }

    /// The value that was written with an idempotency key. A retry can look here before it decides
    /// anything, such as that the balance is too low.
    #[must_use]
    pub fn recorded(&self, key: &str) -> Option<&V> {
        self.named.recorded(key)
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
        self.named.raise(row, token)
    }

    /// The value of a row with its version, for [`write_if_unchanged`](Self::write_if_unchanged).
    #[must_use]
    pub fn get_versioned(&self, row: &str) -> Versioned<V> {
        Versioned { value: self.get(row).cloned(), version: self.named.row(row).version }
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
        let read = self.named.precondition(row, read.version, read.value.as_ref());
        self.named
            .write(NamedRequest { row, read: Some(read), ..NamedRequest::default() }, value)?;
        Ok(())
    }

    /// Copies all values, watermarks and idempotency keys.
    #[must_use]
    pub fn backup(&self) -> StoreBackup<V> {
        StoreBackup { named: self.named.clone() }
    }

    /// Goes back to a backup's values, watermarks and keys. The policy stays, and the backup may come
    /// from another store.
    ///
    /// Stale tokens are accepted again, until you [`raise`](Self::raise) each row with a new token.
    pub fn restore(&mut self, backup: &StoreBackup<V>) {
        self.named.restore(&backup.named, false);
    }

    /// Goes back to a backup's values and keys, but lowers no watermark. Stale tokens stay out, though
    /// the writes since the backup are still lost.
    pub fn restore_keeping_watermarks(&mut self, backup: &StoreBackup<V>) {
        self.named.restore(&backup.named, true);
    }
}

fn request(row: &str, token: Token) -> NamedRequest<'_> {
    NamedRequest { row, token: Some(token), ..NamedRequest::default() }
}
