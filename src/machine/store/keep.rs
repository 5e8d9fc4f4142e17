//! Fenced reads, restarts, snapshots, restores and deletions of a store.

use super::{FencedStore, Kept, Mark, MarkKey, Policy, Reason, Row};
use crate::{
    ids::{KeyId, LockId, RowId},
    token::Token,
};
use litemap::LiteMap;
use std::cmp::Ordering;

/// A snapshot of a store.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct StoreImage {
    rows: LiteMap<RowId, Kept>,
    marks: LiteMap<MarkKey, Mark>,
    keys: LiteMap<KeyId, RowId>,
    existing: Option<Vec<RowId>>,
}

impl StoreImage {
    /// Adds a row. `operation` is the latest one under its watermark.
    pub(crate) fn add_row(&mut self, id: RowId, row: Row, operation: u32) {
        if row.value.is_some() {
            self.rows.insert(id, Kept { value: row.value, version: row.version, write: row.write });
        }
        if row.watermark.is_some() {
            let mark = Mark { seen: row.watermark, null: false, last: operation };
            self.marks.insert((None, Some(id)), mark);
        }
    }

    /// Adds an idempotency key that was used for this row.
    pub(crate) fn add_key(&mut self, key: KeyId, row: RowId) {
        self.keys.insert(key, row);
    }
}

impl Mark {
    /// Merges a watermark from a snapshot (`self`) with the current one.
    fn joined(self, now: Self, policy: Policy) -> Self {
        match now.seen.cmp(&self.seen) {
            // Holder tokens have no order: the latest one announced to the store wins.
            _ if policy == Policy::Holder => now,
            Ordering::Greater => now,
            Ordering::Less => self,
            // An operation done before or after the snapshot counts as done.
            Ordering::Equal => Self { last: now.last.max(self.last), ..now },
        }
    }
}

impl FencedStore {
    /// Reads a row for a client that sends its token. A stale token is rejected, and a newer one
    /// raises the watermark, so that no older write is accepted after the read. A store that keeps
    /// no tokens answers every client.
    ///
    /// # Errors
    /// The same as for a write, but a token can be used for any number of reads.
    pub fn fenced_read(
        &mut self,
        lock: LockId,
        row: RowId,
        token: Option<Token>,
    ) -> Result<Row, Reason> {
        if !self.settings.policy.keeps_token() {
            return Ok(self.row(row));
        }
        let token = token.ok_or(Reason::Missing)?;
        if self.knows_holder() {
            self.check_holder(token)?;
        }
        match (self.settings.policy, self.mark(lock, row).seen) {
            (Policy::Holder, Some(holder)) if token != holder => {
                Err(Reason::NotHolder { holder: Some(holder) })
            }
            _ => self.raise(lock, row, token),
        }
    }

    /// The rows that have a value or a watermark of their own.
    pub fn rows(&self) -> impl Iterator<Item = RowId> + '_ {
        let marked = self.marks.keys().filter_map(|(_, row)| *row);
        let mut rows: Vec<RowId> = self.rows.keys().copied().chain(marked).collect();
        rows.sort_unstable();
        rows.dedup();
        rows.into_iter()
    }

    /// The latest operation under a row's watermark. A token that was only raised has 0.
    pub(crate) fn last_operation(&self, row: RowId) -> u32 {
        self.mark(LockId::default(), row).last
    }

    /// The number of rows, watermarks and idempotency keys it holds.
    #[must_use]
    pub fn size(&self) -> usize {
        self.rows.len() + self.marks.len() + self.keys.len()
    }

    /// Crashes and restarts. Written values survive; watermarks in memory don't.
    pub fn restart(&mut self) {
        if self.settings.volatile {
            self.marks.clear();
        }
    }

    /// Drops the watermark of a row, or all watermarks, like a clean-up job that takes them for old
    /// records. Written values stay.
    pub fn collect(&mut self, row: Option<RowId>) {
        self.marks.retain(|(_, of), _| row.is_some() && *of != row);
    }

    /// Deletes a row and its watermark.
    pub fn delete(&mut self, row: RowId) {
        self.rows.remove(&row);
        self.collect(Some(row));
        if let Some(existing) = &mut self.settings.rows {
            existing.retain(|it| *it != row);
        }
    }

    /// Takes a snapshot of the store.
    #[must_use]
    pub fn image(&self) -> StoreImage {
        StoreImage {
            rows: self.rows.clone(),
            marks: self.marks.clone(),
            keys: self.keys.clone(),
            existing: self.settings.rows.clone(),
        }
    }

    /// Restores the store from a snapshot. Unless `keeps_watermarks` keeps the higher ones, stale
    /// tokens are accepted again.
    pub fn restore(&mut self, image: StoreImage, keeps_watermarks: bool) {
        let StoreImage { rows, marks, keys, existing } = image;
        let now = std::mem::replace(&mut self.marks, marks);
        if keeps_watermarks {
            let policy = self.settings.policy;
            for (key, mark) in now {
                let then = self.marks.entry(key).or_default();
                *then = then.joined(mark, policy);
            }
        }
        self.rows = rows;
        self.keys = keys;
        self.settings.rows = existing;
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        ids::Value,
        store::{StoreSettings, WriteRequest},
    };

    const L: LockId = LockId(0);
    const ROW: RowId = RowId(0);

    fn offer(token: u64) -> WriteRequest {
        WriteRequest {
            token: Some(Token(token)),
            value: Value::Number(1),
            ..WriteRequest::default()
        }
    }

    fn seen_42(change: impl FnOnce(&mut StoreSettings)) -> FencedStore {
        let mut settings = StoreSettings::new(Policy::Greater);
        change(&mut settings);
        let mut store = FencedStore::new(settings);
        store.write(&offer(41)).expect("the first");
        store.write(&offer(42)).expect("newer");
        store
    }

    #[test]
    fn a_restart_loses_only_a_watermark_in_memory() {
        for (volatile, lets_41_in) in [(false, false), (true, true)] {
            let mut store = seen_42(|settings| settings.volatile = volatile);
            store.restart();
            assert_eq!(store.check(&offer(41)).is_ok(), lets_41_in);
            assert_eq!(store.row(ROW).value, Some(Value::Number(1)));
        }
    }

    #[test]
    fn a_watermark_that_is_collected_guards_no_more() {
        let mut store = seen_42(|_| {});
        store.collect(Some(RowId(9)));
        assert!(store.check(&offer(41)).is_err(), "another row's");
        store.collect(Some(ROW));
        assert!(store.check(&offer(41)).is_ok());
        let mut store = seen_42(|_| {});
        store.collect(None);
        assert!(store.check(&offer(41)).is_ok());
    }

    #[test]
    fn a_restore_lets_the_old_holder_back_in_unless_watermarks_are_kept() {
        for (keeps, lets_42_in) in [(false, true), (true, false)] {
            let mut store = FencedStore::new(StoreSettings::new(Policy::Greater));
            store.write(&offer(41)).expect("the first");
            let image = store.image();
            store.write(&offer(43)).expect("newer");
            store.restore(image, keeps);
            assert_eq!(store.check(&offer(42)).is_ok(), lets_42_in);
            assert_eq!(store.row(ROW).version, 1, "what was written since is gone");
        }
    }

    #[test]
    fn a_kept_watermark_remembers_the_operations_that_were_done() {
        let mut store = FencedStore::new(StoreSettings::new(Policy::Operation));
        store.raise(L, ROW, Token(42)).expect("the first");
        let image = store.image();
        store.write(&offer(42)).expect("its first operation");
        store.restore(image, true);
        assert_eq!(store.check(&offer(42)), Err(Reason::OldOperation { last: 1 }));
    }

    #[test]
    fn of_a_backup_and_today_the_higher_watermark_is_kept() {
        let mut store = seen_42(|_| {});
        let image = store.image();
        store.collect(None);
        store.write(&offer(7)).expect("nothing is known any more");
        store.restore(image, true);
        assert_eq!(store.check(&offer(41)), Err(Reason::Stale { seen: Token(42) }));
    }

    #[test]
    fn a_token_that_was_used_before_the_backup_is_used() {
        for policy in [Policy::Greater, Policy::Operation] {
            let mut store = FencedStore::new(StoreSettings::new(policy));
            store.write(&WriteRequest { operation: Some(3), ..offer(42) }).expect("the first");
            let image = store.image();
            store.collect(None);
            store.raise(L, ROW, Token(42)).expect("nothing is known any more");
            store.restore(image, true);
            assert!(
                store.check(&WriteRequest { operation: Some(2), ..offer(42) }).is_err(),
                "{policy:?}"
            );
        }
    }

    #[test]
    fn a_kept_holder_is_the_latest_and_not_the_highest() {
        let mut store = FencedStore::new(StoreSettings::new(Policy::Holder));
        store.raise(L, ROW, Token(42)).expect("told");
        let image = store.image();
        store.raise(L, ROW, Token(7)).expect("told of another");
        store.restore(image, true);
        assert!(store.check(&offer(7)).is_ok() && store.check(&offer(42)).is_err());
    }

    #[test]
    fn a_deleted_row_is_as_if_it_had_never_been() {
        let mut store = seen_42(|_| {});
        store.delete(ROW);
        assert_eq!(store.row(ROW), Row::default());
        let mut store = seen_42(|settings| settings.rows = Some(vec![ROW]));
        store.delete(ROW);
        assert_eq!(store.check(&offer(43)), Err(Reason::NoRow));
    }

    #[test]
    fn a_fenced_read_refuses_the_old_and_remembers_the_new() {
        let mut store = seen_42(|_| {});
        let seen = Token(42);
        assert_eq!(store.fenced_read(L, ROW, Some(Token(41))), Err(Reason::Stale { seen }));
        assert_eq!(store.fenced_read(L, ROW, None), Err(Reason::Missing));
        assert!(store.fenced_read(L, ROW, Some(seen)).is_ok(), "as often as it likes");
        store.fenced_read(L, ROW, Some(Token(43))).expect("newer");
        assert!(store.check(&offer(42)).is_err() && store.check(&offer(44)).is_ok());

        let mut told = FencedStore::new(StoreSettings::new(Policy::Holder));
        told.raise(L, ROW, seen).expect("the first");
        let refused = told.fenced_read(L, ROW, Some(Token(43)));
        assert_eq!(refused, Err(Reason::NotHolder { holder: Some(seen) }));
        assert_eq!(told.row(ROW).watermark, Some(seen), "a read announces no takeover");
    }
}
