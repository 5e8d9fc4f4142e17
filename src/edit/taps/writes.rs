//! What a worker's "Write" writes, and where.

use super::Taps;
use crate::{
    ids::{ClientId, LockId, RowId, StoreId, Value},
    store::Policy,
    timeline::{
        ast::{Action, Line, Statement, Timeline, Write},
        words::FROM_READ,
    },
};

/// A worker has buttons for this many locks, and for this many rows.
pub(super) const CHOICES_MAX: usize = 4;

/// A write in the text of a story.
#[derive(Clone, Copy)]
struct WrittenLine<'a> {
    timeline: &'a Timeline,
    worker: &'a str,
    write: &'a Write,
}

impl Taps<'_> {
    /// What the worker writes to this row, such as `price 90` or `-1`.
    #[must_use]
    pub fn value(&self, worker: ClientId, store: StoreId, row: RowId) -> String {
        let Some(WrittenLine { timeline, write, .. }) = self.line_to_repeat(worker, store, row)
        else {
            return self.new_value(worker);
        };
        match write.value {
            Value::Number(number) if write.adds => format!("{number:+}"),
            Value::Number(number) => number.to_string(),
            Value::Text(text) => timeline.cast.text(text).raw().to_owned(),
        }
    }

    /// A value that no line writes yet. It begins with the worker's letter or, for the second of other names, with `b`.
    fn new_value(&self, worker: ClientId) -> String {
        let names = self.workers();
        let letter = if names.iter().all(|name| name.len() == 1) {
            names[worker.index()].to_lowercase()
        } else {
            ('a'..='z').nth(worker.index()).unwrap_or('v').to_string()
        };
        unused(&letter, &self.timeline.cast.values)
    }

    /// Whether a story reads, or has a store that compares with what was read.
    #[must_use]
    pub fn needs_reads(&self) -> bool {
        let mut stores = (0..).map(StoreId).take(self.timeline.stores.len());
        self.stories().any(has_reads) || stores.any(|store| self.compares_reads(store))
    }

    fn compares_reads(&self, store: StoreId) -> bool {
        matches!(
            self.timeline.stores[store.index()].policy.value,
            Policy::Version | Policy::Content
        )
    }

    /// Whether the write is based on a read. A store that compares reads would let any other write pass.
    fn is_from_read(&self, worker: ClientId, store: StoreId, row: RowId) -> bool {
        if self.compares_reads(store) {
            return true;
        }
        let has_read = self.has_read(worker, store, row);
        let Some(WrittenLine { write, .. }) = self.line_to_repeat(worker, store, row) else {
            return has_read;
        };
        // A reader who brings the first read into a story means it to count.
        let is_new_read = has_read && self.earlier_story.is_some_and(|earlier| !has_reads(earlier));
        write.from_read || (is_new_read && !write.adds)
    }

    /// A worker writes once it has had the lock, and has read what its write is based on.
    pub(super) fn may_write(&self, worker: ClientId, store: StoreId, row: RowId) -> bool {
        if self.is_from_read(worker, store, row) && !self.has_read(worker, store, row) {
            return false;
        }
        let has_had_lock = self.moment.belief(worker, self.lock_for(worker, store, row)).is_some();
        has_had_lock || self.timeline.locks.is_empty() || self.has_written(worker)
    }

    /// `write "price 90" to S row R under L`. Faults of the repeated line, such as a delay, aren't repeated.
    pub(super) fn write(&self, worker: ClientId, store: StoreId, row: RowId) -> String {
        let value = self.value(worker, store, row);
        let repeated = self.line_to_repeat(worker, store, row).map(|line| line.write);
        let start = match repeated.filter(|write| write.adds).map(|write| write.min) {
            Some(Some(min)) => format!("write {value} min {min}"),
            Some(None) => format!("write {value}"),
            None => format!("write \"{value}\""),
        };

        let target = self.row_words(" to ", store, row);
        let under = self.lock_words(" under ", self.lock_for(worker, store, row));
        let from_read = if self.is_from_read(worker, store, row) { FROM_READ } else { "" };
        format!("{start}{target}{under}{}{from_read}", self.policy_words(store))
    }

    /// What the store's policy needs of a write besides its token: a new key, or the next operation number.
    fn policy_words(&self, store: StoreId) -> String {
        match self.timeline.stores[store.index()].policy.value {
            Policy::Keyed | Policy::KeyOnce => {
                format!(" key \"{}\"", unused("k", &self.timeline.cast.keys))
            }
            Policy::Operation => {
                let writes = self.timeline.lines.iter().filter_map(Line::write);
                let highest = writes.filter_map(|write| write.operation).max().unwrap_or(0);
                format!(" operation {}", highest.saturating_add(1))
            }
            _ => String::new(),
        }
    }

    /// The rows that workers write to directly: those that the story has, or else each store's first.
    pub(super) fn rows(&self) -> Vec<(StoreId, RowId)> {
        let stores = &self.timeline.stores;
        let is_behind_gateway = |store: StoreId| {
            stores.iter().filter_map(|spec| spec.forwards).any(|forward| forward.to == store)
        };
        let mut rows = Vec::new();
        for store in
            (0..).map(StoreId).take(stores.len()).filter(|store| !is_behind_gateway(*store))
        {
            let declared = self.timeline.stores[store.index()].rows.iter().flatten().copied();
            let written = writes(&self.timeline).filter(|line| line.write.store == store);
            let mut own: Vec<RowId> = declared.chain(written.map(|line| line.write.row)).collect();
            own.sort_unstable();
            own.dedup();
            if own.is_empty() {
                own.push(RowId::default());
            }
            rows.extend(own.into_iter().map(|row| (store, row)));
        }
        rows.truncate(CHOICES_MAX);
        rows
    }

    /// The worker's own last write to this row. Without one, another worker's will do if it adds or subtracts.
    fn line_to_repeat(
        &self,
        worker: ClientId,
        store: StoreId,
        row: RowId,
    ) -> Option<WrittenLine<'_>> {
        let name = self.timeline.cast.client(worker).raw();
        let own = self.writes_to(store, row).find(|line| line.worker == name);
        own.or_else(|| self.writes_to(store, row).find(|line| line.write.adds))
    }

    /// The lock under which the story writes to this row, or else the worker's latest.
    pub(super) fn lock_for(&self, worker: ClientId, store: StoreId, row: RowId) -> LockId {
        let name = self.timeline.cast.client(worker).raw();
        let own = self.writes_to(store, row).find(|line| line.worker == name);
        let latest = || self.latest_grant(worker).map(|(lock, _)| lock);
        own.map(|line| line.write.lock).or_else(latest).unwrap_or(LockId(0))
    }

    /// The writes to this row, the latest first. Rows are compared by name, since each story numbers its own.
    fn writes_to(&self, store: StoreId, row: RowId) -> impl Iterator<Item = WrittenLine<'_>> {
        let name = self.timeline.cast.row(row).raw();
        let all = self.stories().flat_map(|timeline| writes(timeline).rev());
        all.filter(move |line| {
            line.write.store == store && line.timeline.cast.row(line.write.row).raw() == name
        })
    }

    fn stories(&self) -> impl Iterator<Item = &Timeline> {
        [&*self.timeline].into_iter().chain(self.earlier_story)
    }
}

fn writes(timeline: &Timeline) -> impl DoubleEndedIterator<Item = WrittenLine<'_>> {
    timeline.lines.iter().filter_map(|line| {
        let worker = timeline.cast.client(line.statement.subject()?).raw();
        Some(WrittenLine { timeline, worker, write: line.write()? })
    })
}

fn has_reads(timeline: &Timeline) -> bool {
    timeline
        .lines
        .iter()
        .any(|line| matches!(line.statement, Statement::Do(_, Action::Read { .. })))
}

/// The first of `a1`, `a2` … that isn't used yet.
fn unused(prefix: &str, used: &[String]) -> String {
    let mut names = (1_u32..).map(|number| format!("{prefix}{number}"));
    names.find(|name| !used.contains(name)).unwrap_or_default()
}
