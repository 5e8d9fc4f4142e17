//! The fenced store: checks a token and writes, in one atomic step.
//!
//! [`FencedStore::check`] is the one place that decides what happens to an older, equal, newer or
//! missing token.

mod keep;
mod number;
mod policy;
mod reason;

pub use keep::StoreImage;
pub use policy::Policy;
pub use reason::Reason;

use crate::{
    ids::{KeyId, LockId, RowId, Value},
    token::Token,
};
use litemap::LiteMap;
use std::cmp::Ordering;

/// What a watermark covers.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum Scope {
    /// Each row has its own watermark.
    #[default]
    Row,
    /// One watermark for the whole store. If each lock has its own counter, a high token of one
    /// lock blocks the holder of another.
    Shared,
    /// Each row has one watermark per lock.
    Lock,
}

/// The watermark of a row before it has seen a token.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum Start {
    /// No watermark: any token is newer.
    #[default]
    Nothing,
    /// NULL: no comparison with it is ever true. This is what a column without a default gives you.
    Null,
    /// This token.
    Seen(Token),
}

/// All settings of a store.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct StoreSettings {
    /// What the store checks.
    pub policy: Policy,
    /// What a watermark covers.
    pub scope: Scope,
    /// The watermark before the first token.
    pub start: Start,
    /// Watermarks are only in memory, so a restart loses them.
    pub volatile: bool,
    /// The rows that exist. With `None`, a write creates its row.
    pub rows: Option<Vec<RowId>>,
    /// The rows that have a value from the start. It counts as their first version.
    pub data: Vec<(RowId, Value)>,
    /// The lock is kept here, too, so [`Policy::Holder`] compares tokens with its valid grant
    /// ([`FencedStore::set_holder`]), and nothing has to be announced.
    pub keeps_lock: bool,
    /// A known idempotency key is a repeat even if it was used for another row. Such a write is
    /// accepted, and nothing is written.
    pub replays_across_rows: bool,
}

impl StoreSettings {
    /// Settings with this policy, and correct defaults for the rest.
    #[must_use]
    pub fn new(policy: Policy) -> Self {
        Self {
            policy,
            scope: Scope::Row,
            start: Start::Nothing,
            volatile: false,
            rows: None,
            data: Vec::new(),
            keeps_lock: false,
            replays_across_rows: false,
        }
    }
}

/// What a client last read from a row. It can be sent with a write as a precondition.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Read {
    /// The version of the row; 0 if the row doesn't exist.
    pub version: u32,
    /// The value of the row.
    pub value: Option<Value>,
}

/// A write request to a store.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct WriteRequest {
    /// The row to write to.
    pub row: RowId,
    /// The value to write.
    pub value: Value,
    /// The store adds the value to what the row holds, instead of replacing it.
    pub adds: bool,
    /// The write is rejected if the row would hold less than this.
    pub min: Option<u32>,
    /// The fencing token sent with the write.
    pub token: Option<Token>,
    /// The lock that the token belongs to.
    pub lock: LockId,
    /// The number of the operation under this token; `None` counts as 1.
    pub operation: Option<u32>,
    /// The idempotency key.
    pub key: Option<KeyId>,
    /// The precondition: what the client last read from the row. [`Policy::Version`] and
    /// [`Policy::Content`] accept a write without one, as object stores do.
    pub read: Option<Read>,
}

/// A row: its value, and the watermark that guards it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Row {
    /// The value, once there is one.
    pub value: Option<Value>,
    /// The highest token accepted or raised here. Under [`Policy::Holder`], the latest token
    /// announced to the store.
    pub watermark: Option<Token>,
    /// The watermark is NULL.
    #[cfg_attr(feature = "serde", serde(rename = "isNull"))]
    pub null: bool,
    /// How often the row was written: what [`Policy::Version`] compares. A restore sets it back.
    pub version: u32,
    /// The position of its latest write among all writes to this store, from 1; 0 before the first.
    /// The simulator knows this, the store doesn't, and a restore doesn't change it.
    pub write: u32,
}

/// The result of an accepted write.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Accepted {
    /// The row after the write. For a repeat, this is the row that the key's first write went to, as
    /// it is now: later writes may have changed it.
    pub row: Row,
    /// The write was a repeat: its idempotency key is known, and nothing was written. The machine
    /// doesn't record the first write's value, but [`Store`](crate::Store) does.
    pub replayed: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
struct Kept {
    value: Option<Value>,
    version: u32,
    write: u32,
}

/// A watermark, and the latest operation under its token.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
struct Mark {
    seen: Option<Token>,
    null: bool,
    /// Operations count from 1, so a token that was only raised has 0.
    last: u32,
}

/// What a watermark covers: one lock or all, one row or all.
type MarkKey = (Option<LockId>, Option<RowId>);

/// A store whose rows are guarded by watermarks.
///
/// Rows and keys are ids here, and a value is a number or an id. [`Store`](crate::Store) adds names
/// and your own type of value. Use this machine directly for its other [`StoreSettings`], such as a
/// watermark that starts as NULL:
///
/// ```
/// use fencelab::{
///     FencedStore, Policy, Reason, Token,
///     store::{Start, StoreSettings, WriteRequest},
/// };
///
/// let settings = StoreSettings { start: Start::Null, ..StoreSettings::new(Policy::Greater) };
/// let mut store = FencedStore::new(settings);
///
/// let request = WriteRequest { token: Some(Token(41)), ..WriteRequest::default() };
/// assert_eq!(store.write(&request), Err(Reason::Null));
/// ```
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct FencedStore {
    settings: StoreSettings,
    rows: LiteMap<RowId, Kept>,
    marks: LiteMap<MarkKey, Mark>,
    keys: LiteMap<KeyId, RowId>,
    writes: u32,
    /// The token of the valid grant, if the lock is kept here.
    holder: Option<Token>,
}

impl FencedStore {
    /// A store with these settings, as it is at the start.
    #[must_use]
    pub fn new(settings: StoreSettings) -> Self {
        let first = |value| Kept { value: Some(value), version: 1, write: 0 };
        // `collect` would add a sorting algorithm to what a browser downloads.
        let mut rows = LiteMap::new();
        for (row, value) in &settings.data {
            rows.insert(*row, first(*value));
        }
        Self {
            rows,
            settings,
            marks: LiteMap::new(),
            keys: LiteMap::new(),
            writes: 0,
            holder: None,
        }
    }

    /// The policy it checks writes against.
    #[must_use]
    pub fn policy(&self) -> Policy {
        self.settings.policy
    }

    /// For a store that keeps the lock itself: the token of the grant that's valid now, or `None`
    /// while the lock is free. Set it in the same step as each request.
    pub fn set_holder(&mut self, holder: Option<Token>) {
        self.holder = holder;
    }

    /// Whether it needs no announcements to know the holder.
    fn knows_holder(&self) -> bool {
        self.settings.keeps_lock && self.settings.policy == Policy::Holder
    }

    /// Whether it keeps a token for each row.
    fn keeps_token(&self) -> bool {
        self.settings.policy.keeps_token() && !self.knows_holder()
    }

    fn mark_key(&self, lock: LockId, row: RowId) -> MarkKey {
        match self.settings.scope {
            Scope::Row => (None, Some(row)),
            Scope::Shared => (None, None),
            Scope::Lock => (Some(lock), Some(row)),
        }
    }

    fn mark(&self, lock: LockId, row: RowId) -> Mark {
        let key = self.mark_key(lock, row);
        self.marks.get(&key).copied().unwrap_or_else(|| self.first_mark())
    }

    fn first_mark(&self) -> Mark {
        match self.settings.start {
            Start::Nothing => Mark::default(),
            Start::Null => Mark { null: true, ..Mark::default() },
            Start::Seen(token) => Mark { seen: Some(token), ..Mark::default() },
        }
    }

    /// The current state of a row; empty if it was never touched. If it has several watermarks,
    /// this is the highest.
    #[must_use]
    pub fn row(&self, row: RowId) -> Row {
        let mark = match self.settings.scope {
            Scope::Row | Scope::Shared => self.mark(LockId(0), row),
            Scope::Lock => {
                let of_row = self.marks.iter().filter(|((_, of), _)| *of == Some(row));
                let highest = of_row.map(|(_, mark)| *mark).max_by_key(|mark| mark.seen);
                highest.unwrap_or_else(|| self.first_mark())
            }
        };
        self.view(row, mark)
    }

    fn view(&self, row: RowId, mark: Mark) -> Row {
        let Kept { value, version, write } = self.rows.get(&row).copied().unwrap_or_default();
        Row { value, watermark: mark.seen, null: mark.null, version, write }
    }

    /// Checks whether this write would be accepted now.
    ///
    /// | token      | `any` | `>`       | `>=`   | `= holder`                  |
    /// |------------|-------|-----------|--------|-----------------------------|
    /// | none       | yes   | missing   | missing| missing                     |
    /// | older      | yes   | stale     | stale  | not holder                  |
    /// | equal      | yes   | duplicate | yes    | yes                         |
    /// | newer      | yes   | yes       | yes    | not holder until announced  |
    /// | first ever | yes   | yes       | yes    | yes, and it sets the holder |
    ///
    /// A store that keeps the lock itself ([`StoreSettings::keeps_lock`]) accepts only the token of
    /// the valid grant, and none while the lock is free.
    ///
    /// [`Policy::Operation`] works like `>=`, but accepts an equal token only with a higher
    /// operation number. [`Policy::Keyed`] works like `>=` for a new idempotency key. The other
    /// policies ignore tokens.
    ///
    /// Raising the watermark counts as seeing the token: `>` then rejects the write that follows
    /// under the same grant, exactly as `WHERE fence < :token` does.
    ///
    /// A fence ([`Policy::is_fence`]) guarantees that accepted tokens never go backward on a row.
    /// It doesn't guarantee that only the current holder writes: until the store has *seen* 42, it
    /// accepts 41.
    ///
    /// A write that names a minimum is checked for that last.
    ///
    /// # Errors
    /// The reason for the rejection.
    pub fn check(&self, offer: &WriteRequest) -> Result<(), Reason> {
        self.check_policy(offer)?;
        self.check_min(offer)
    }

    fn check_policy(&self, offer: &WriteRequest) -> Result<(), Reason> {
        let kept = self.rows.get(&offer.row).copied().unwrap_or_default();
        if !self.has_row(offer.row) {
            return Err(Reason::NoRow);
        }
        match self.settings.policy {
            Policy::Any => Ok(()),
            Policy::Keyed | Policy::KeyOnce if offer.key.is_none() => Err(Reason::NoKey),
            Policy::Keyed | Policy::KeyOnce if self.reuses_key(offer) => Err(Reason::KeyReused),
            // A repeated write is accepted, whatever its token.
            Policy::Keyed if self.recorded(offer.key).is_some() => Ok(()),
            Policy::KeyOnce => Ok(()),
            Policy::Version if offer.read.is_none_or(|it| it.version == kept.version) => Ok(()),
            Policy::Content if offer.read.is_none_or(|it| it.value == kept.value) => Ok(()),
            Policy::Version | Policy::Content => Err(Reason::Changed { version: kept.version }),
            Policy::Absent if kept.value.is_none() => Ok(()),
            Policy::Absent => Err(Reason::Exists),
            Policy::Greater
            | Policy::GreaterOrEqual
            | Policy::Operation
            | Policy::Keyed
            | Policy::Holder => self.check_token(offer),
        }
    }

    fn reuses_key(&self, offer: &WriteRequest) -> bool {
        let is_for_other_row = self.recorded(offer.key).is_some_and(|row| row != offer.row);
        is_for_other_row && !self.settings.replays_across_rows
    }

    fn has_row(&self, row: RowId) -> bool {
        self.settings.rows.as_ref().is_none_or(|rows| rows.contains(&row))
    }

    fn check_token(&self, offer: &WriteRequest) -> Result<(), Reason> {
        let token = offer.token.ok_or(Reason::Missing)?;
        if self.knows_holder() {
            return self.check_holder(token);
        }
        let mark = self.mark(offer.lock, offer.row);
        if mark.null {
            return Err(Reason::Null);
        }
        let Some(seen) = mark.seen else { return Ok(()) };
        match self.settings.policy {
            Policy::Holder if token != seen => Err(Reason::NotHolder { holder: Some(seen) }),
            _ if token < seen => Err(Reason::Stale { seen }),
            Policy::Greater if token == seen => Err(Reason::Duplicate { seen }),
            Policy::Operation if token == seen && operation(offer) <= mark.last => {
                Err(Reason::OldOperation { last: mark.last })
            }
            _ => Ok(()),
        }
    }

    fn check_holder(&self, token: Token) -> Result<(), Reason> {
        match self.holder == Some(token) {
            true => Ok(()),
            false => Err(Reason::NotHolder { holder: self.holder }),
        }
    }

    /// Whether this write is a repeat: the store has recorded its idempotency key.
    #[must_use]
    pub fn has_recorded(&self, offer: &WriteRequest) -> bool {
        self.recorded(offer.key).is_some()
    }

    /// The row written under this idempotency key, if the key is recorded.
    fn recorded(&self, key: Option<KeyId>) -> Option<RowId> {
        self.keys.get(&key?).copied().filter(|_| self.settings.policy.keeps_keys())
    }

    /// Checks and writes in one atomic step.
    ///
    /// # Errors
    /// The same as [`Self::check`]; then nothing has changed.
    pub fn write(&mut self, offer: &WriteRequest) -> Result<Accepted, Reason> {
        self.check(offer)?;
        if let Some(row) = self.recorded(offer.key) {
            return Ok(Accepted { row: self.row(row), replayed: true });
        }
        Ok(Accepted { row: self.apply(offer), replayed: false })
    }

    /// Writes without checking: the second step of a store that isn't atomic. It sets the row and
    /// its watermark, whatever has happened since the check.
    pub fn apply(&mut self, offer: &WriteRequest) -> Row {
        self.writes += 1;
        let value = Some(self.result(offer));
        let kept = self.rows.entry(offer.row).or_default();
        *kept = Kept { value, version: kept.version + 1, write: self.writes };
        if let Some(key) = offer.key.filter(|_| self.settings.policy.keeps_keys()) {
            self.keys.insert(key, offer.row);
        }
        // A store that doesn't check tokens doesn't remember them.
        if self.keeps_token() {
            let mark = Mark { seen: offer.token, null: false, last: operation(offer) };
            self.marks.insert(self.mark_key(offer.lock, offer.row), mark);
        }
        self.view(offer.row, self.mark(offer.lock, offer.row))
    }

    /// Raises the watermark without writing. This closes the gap between a grant and its first
    /// write, but needs a policy that accepts an equal token: [`Policy::Greater`] doesn't. Under
    /// [`Policy::Holder`], it announces a takeover, even with an older token. In a store that keeps
    /// no token, it changes nothing.
    ///
    /// # Errors
    /// [`Reason::Stale`] if the store has seen a newer token, [`Reason::Null`] if the watermark is
    /// NULL, [`Reason::NoRow`] if the row doesn't exist. Raising to an equal token is fine.
    pub fn raise(&mut self, lock: LockId, row: RowId, token: Token) -> Result<Row, Reason> {
        let mark = self.mark(lock, row);
        let policy = self.settings.policy;
        if !self.has_row(row) {
            return Err(Reason::NoRow);
        }
        match mark.seen.map(|seen| (token.cmp(&seen), seen)) {
            _ if !self.keeps_token() => {}
            _ if mark.null => return Err(Reason::Null),
            Some((Ordering::Equal, _)) => {}
            Some((Ordering::Less, seen)) if policy.is_fence() => {
                return Err(Reason::Stale { seen });
            }
            _ => {
                let raised = Mark { seen: Some(token), null: false, last: 0 };
                self.marks.insert(self.mark_key(lock, row), raised);
            }
        }
        Ok(self.view(row, self.mark(lock, row)))
    }
}

fn operation(offer: &WriteRequest) -> u32 {
    offer.operation.unwrap_or(1)
}

#[cfg(test)]
mod tests;
