//! Which buttons a worker has, and what its "Write" writes.

use super::{Taps, WorkerAction};
use crate::{
    ids::{ClientId, LockId, RowId, StoreId, Value},
    sim::EventKind,
    store::Policy,
    timeline::{
        ast::{Action, Statement, Timeline, Write},
        words::FROM_READ,
    },
};

/// A worker has buttons for this many locks, and for this many rows.
const CHOICES_MAX: usize = 4;

/// A write in the text of a story.
#[derive(Clone, Copy)]
struct WrittenLine<'a> {
    timeline: &'a Timeline,
    worker: &'a str,
    write: &'a Write,
}

impl Taps<'_> {
    /// The worker's buttons, whether or not they're allowed now. "Wake" takes the place of "Pause".
    #[must_use]
    pub fn actions(&self, worker: ClientId) -> Vec<WorkerAction> {
        let mut locks: Vec<LockId> = self.scene().locks().collect();
        if locks.len() > CHOICES_MAX {
            locks.sort_by_key(|lock| self.moment.belief(worker, *lock).is_none());
            locks.truncate(CHOICES_MAX);
        }
        let rows = self.rows();
        let is_paused = self.moment.paused_until(worker).is_some();

        let mut actions: Vec<_> = locks.iter().copied().map(WorkerAction::Acquire).collect();
        if self.needs_reads() {
            actions.extend(rows.iter().map(|&(store, row)| WorkerAction::Read(store, row)));
        }
        actions.extend(rows.iter().map(|&(store, row)| WorkerAction::Write(store, row)));
        actions.push(if is_paused { WorkerAction::Wake } else { WorkerAction::Pause });
        actions.extend(locks.into_iter().map(WorkerAction::Release));
        actions
    }

    /// What the worker writes to this row, such as `price 90` or `-1`.
    #[must_use]
    pub fn value(&self, worker: ClientId, store: StoreId, row: RowId) -> String {
        let Some(WrittenLine { timeline, write, .. }) = self.line_to_repeat(worker, store, row)
        else {
            return self.scene().fresh_value(worker);
        };
        match write.value {
            Value::Number(number) if write.adds => format!("{number:+}"),
            Value::Number(number) => number.to_string(),
            Value::Text(text) => timeline.cast.text(text).raw().to_owned(),
        }
    }

    /// Whether a story reads, or has a store that compares with what was read.
    #[must_use]
    pub fn needs_reads(&self) -> bool {
        let mut lines = self.stories().flat_map(|timeline| &timeline.lines);
        let mut stores = (0..).map(StoreId).take(self.timeline.stores.len());
        lines.any(|line| matches!(line.statement, Statement::Do(_, Action::Read { .. })))
            || stores.any(|store| self.compares_reads(store))
    }

    fn compares_reads(&self, store: StoreId) -> bool {
        matches!(
            self.timeline.stores[store.index()].policy.value,
            Policy::Version | Policy::Content
        )
    }

    fn has_read(&self, worker: ClientId, store: StoreId, row: RowId) -> bool {
        self.position.past(self.run).iter().any(|event| {
            matches!(event.kind, EventKind::ReadServed { client, store: from, row: read, .. }
                if (client, from, read) == (worker, store, row))
        })
    }

    /// Whether the write is based on a read. A store that compares reads would let any other write pass.
    fn is_from_read(&self, worker: ClientId, store: StoreId, row: RowId) -> bool {
        let repeated = self.line_to_repeat(worker, store, row);
        self.compares_reads(store)
            || repeated
                .map_or_else(|| self.has_read(worker, store, row), |line| line.write.from_read)
    }

    /// A worker writes once it has had the lock, and has read what its write is based on.
    pub(super) fn may_write(&self, worker: ClientId, store: StoreId, row: RowId) -> bool {
        if self.is_from_read(worker, store, row) && !self.has_read(worker, store, row) {
            return false;
        }
        let has_had_lock = self.moment.belief(worker, self.lock_for(worker, store, row)).is_some();
        has_had_lock || self.timeline.locks.is_empty() || self.scene().has_written(worker)
    }

    /// `write "price 90" to S row R under L`. Faults of the repeated line, such as a delay, aren't repeated.
    pub(super) fn write(&self, worker: ClientId, store: StoreId, row: RowId) -> String {
        let scene = self.scene();
        let value = self.value(worker, store, row);
        let repeated = self.line_to_repeat(worker, store, row).map(|line| line.write);
        let start = match repeated.filter(|write| write.adds).map(|write| write.min) {
            Some(Some(min)) => format!("write {value} min {min}"),
            Some(None) => format!("write {value}"),
            None => format!("write \"{value}\""),
        };

        let words = scene.addressed(&start, store, row, self.lock_for(worker, store, row));
        if self.is_from_read(worker, store, row) { words + FROM_READ } else { words }
    }

    /// The rows that workers write to directly: those that the story has, or else each store's first.
    fn rows(&self) -> Vec<(StoreId, RowId)> {
        let scene = self.scene();
        let mut rows = Vec::new();
        for store in scene.stores() {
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
    fn lock_for(&self, worker: ClientId, store: StoreId, row: RowId) -> LockId {
        let name = self.timeline.cast.client(worker).raw();
        let own = self.writes_to(store, row).find(|line| line.worker == name);
        let latest = || self.scene().latest_grant(worker).map(|(lock, _)| lock);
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
