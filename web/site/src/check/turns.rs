//! Checks that a fix doesn't keep its promise by leaving work undone: in turns, every job and write has to take effect.

use crate::check::promise;
use fencelab::{
    explore,
    ids::{RowId, StoreId},
    program::Document,
    sim::{EventKind, Moment},
    store::Reason,
    timeline::parse,
};
use fencelab_lesson::{Words, bilingual, question::Proof};
use fencelab_sql::{Exercise, Sqlite, Table};
use std::collections::{BTreeMap, BTreeSet};

/// What comes of a proof when its workers run one after the other.
#[derive(Default)]
pub struct Turns {
    /// If not, the harm needs no bad timing: a later worker repeats a job, or takes what's gone.
    keeps_promise: bool,
    first_worker: String,
    /// The workers with a rejected write that repeats no other.
    rejected: BTreeSet<String>,
    /// The value of each row or column at the end, by its name.
    values: BTreeMap<String, String>,
    /// The names of those that have been written.
    written: BTreeSet<String>,
    /// How often each job is finished, by its name.
    jobs: BTreeMap<String, usize>,
}

impl Turns {
    /// `None` if the proof can't be run like that.
    pub fn of(proof: &Proof) -> Option<Self> {
        if proof.is_sql { Self::of_script(&proof.text) } else { Self::of_story(proof) }
    }

    fn of_script(text: &str) -> Option<Self> {
        let exercise = Exercise::parse(text).ok()?;
        let run = fencelab_sql::in_turn(&mut Sqlite::new().ok()?, &exercise)?;
        let mut turns = Self {
            keeps_promise: !run.is_forbidden,
            first_worker: exercise.workers.first()?.name.clone(),
            values: columns(&run.end),
            ..Self::default()
        };

        let start = columns(&run.start);
        let changed = turns.values.iter().filter(|(name, end)| start.get(*name) != Some(end));
        turns.written = changed.map(|(name, _)| name.clone()).collect();
        for (place, worker) in exercise.workers.iter().enumerate() {
            let is_repeat =
                exercise.workers[..place].iter().any(|earlier| earlier.values == worker.values);
            if !run.succeeded.contains(&place) && !is_repeat {
                turns.rejected.insert(worker.name.clone());
            }
        }
        Some(turns)
    }

    fn of_story(proof: &Proof) -> Option<Self> {
        let text = explore::in_turn(&Document::parse(&proof.text).parsed)?;
        let timeline = parse(&text).timeline;
        let cast = &timeline.cast;
        let run = fencelab::run(&timeline);
        let mut turns = Self {
            keeps_promise: !promise::is_broken(&text, proof.property.as_deref()),
            first_worker: cast.clients.first()?.clone(),
            ..Self::default()
        };

        let name = |store: StoreId, row: RowId| {
            format!("{} {}", cast.store(store), cast.row(row)).trim_end().to_owned()
        };
        let mut applied = BTreeSet::new();
        for event in &run.events {
            match event.kind {
                EventKind::WriteAccepted { request } => {
                    applied.insert(request.write);
                    turns.written.insert(name(request.store, request.row));
                }
                // A unique key and a lower bound are there to turn a later worker away.
                EventKind::WriteRejected {
                    reason: Reason::Exists | Reason::BelowMin { .. },
                    ..
                } => {}
                EventKind::WriteRejected { request, .. } if !applied.contains(&request.write) => {
                    turns.rejected.insert(cast.client(request.client).to_string());
                }
                _ => {}
            }
        }

        let end = Moment::after(&run.events);
        let stores = (0..).map(StoreId).take(cast.stores.len());
        let first_rows = stores.map(|store| (store, RowId(0), end.row(store, RowId(0))));
        for (store, row, state) in first_rows.chain(end.rows()) {
            let value = state.value.map(|value| cast.value(value)).unwrap_or_default();
            turns.values.insert(name(store, row), value);
        }
        for job in run.jobs.iter().filter(|job| job.finished) {
            let task = job.task.map(|task| format!("work task {}", cast.task(task)));
            *turns.jobs.entry(task.unwrap_or_else(|| "work".to_owned())).or_default() += 1;
        }
        Some(turns)
    }

    /// What doesn't take effect here, although it does `without` the fix. A later worker's repeat needn't.
    pub fn loss(&self, without: &Self) -> Option<Words> {
        let mut rejected = self.rejected.difference(&without.rejected);
        if let Some(worker) =
            rejected.find(|worker| without.keeps_promise || **worker == self.first_worker)
        {
            return Some(
                bilingual!(zh: "{worker}有写入被拒绝", en: "a write of {worker} is rejected"),
            );
        }

        // A fix that lets in a write which used to be rejected ends with other values.
        let is_comparable = without.keeps_promise && without.rejected.is_subset(&self.rejected);
        // The fix may do without a column or a store.
        for name in without.written.iter().filter(|name| self.values.contains_key(*name)) {
            if !self.written.contains(name) {
                return Some(bilingual!(zh: "没有人写入{name}", en: "nobody writes `{name}`"));
            }
            let value = &self.values[name];
            let wanted = without.values.get(name).unwrap_or(value);
            if is_comparable && value != wanted {
                return Some(bilingual!(
                    zh: "{name}最后是{value}，而不是{wanted}",
                    en: "`{name}` ends as {value} instead of {wanted}",
                ));
            }
        }

        let (job, _) = without.jobs.iter().find(|(job, count)| {
            let least = if without.keeps_promise { **count } else { 1 };
            self.jobs.get(*job).is_none_or(|done| *done < least)
        })?;
        Some(bilingual!(zh: "有任务（{job}）没有做", en: "a job (`{job}`) isn't done"))
    }
}

/// The cells of each column, by its name.
fn columns(tables: &[Table]) -> BTreeMap<String, String> {
    let mut columns = BTreeMap::<String, Vec<String>>::new();
    for Table { name, rows } in tables {
        for (place, column) in rows.columns.iter().enumerate() {
            let name = if name.is_empty() { column.clone() } else { format!("{name}.{column}") };
            columns
                .entry(name)
                .or_default()
                .extend(rows.rows.iter().map(|row| row[place].to_string()));
        }
    }
    columns.into_iter().map(|(name, cells)| (name, cells.join(", "))).collect()
}
