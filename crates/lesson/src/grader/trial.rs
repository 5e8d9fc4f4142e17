//! Runs a program's workers one after the other, to see whether a repair still gets the work done.

use super::{
    story::is_cause,
    unlocked::{Sent, sent_writes},
};
use fencelab::{
    Run,
    ids::{RowId, StoreId, Value},
    program::Program,
    say,
    sim::{Change, EventKind},
    store::{Policy, Reason},
    timeline::{Parsed, parse},
    wording::Lang,
};
use std::collections::BTreeMap;

/// What each row of these stores holds at the end of a run, by the names of the store and the row.
pub fn final_values(
    parsed: &Parsed,
    run: &Run,
    stores: &[String],
) -> BTreeMap<(String, String), String> {
    let mut all = BTreeMap::new();
    for ((store, row), values) in rows(parsed, run, stores) {
        if let Some(Some(value)) = values.last() {
            all.insert((store.to_owned(), row.to_owned()), parsed.timeline.cast.value(*value));
        }
    }
    all
}

/// The value at the start and after each change, for each row of these stores that has any.
fn rows<'p>(
    parsed: &'p Parsed,
    run: &Run,
    stores: &[String],
) -> BTreeMap<(&'p str, &'p str), Vec<Option<Value>>> {
    let cast = &parsed.timeline.cast;
    let name = |store: StoreId, row: RowId| (cast.store(store).raw(), cast.row(row).raw());
    let mut rows = BTreeMap::new();
    for (store, spec) in (0..).map(StoreId).zip(&parsed.timeline.stores) {
        for (row, value) in &spec.data {
            rows.insert(name(store, *row), vec![Some(*value)]);
        }
    }
    for change in run.events.iter().flat_map(|it| &it.changes) {
        if let Change::Row { store, row, state, .. } = change {
            rows.entry(name(*store, *row)).or_insert_with(|| vec![None]).push(state.value);
        }
    }
    rows.retain(|(store, _), _| stores.iter().any(|it| it == store));
    rows.values_mut().for_each(Vec::dedup);
    rows
}

/// A run of some workers, one after the other. Nothing goes wrong in it by bad luck, so a repair has to get as much done.
pub struct Trial {
    pub parsed: Parsed,
    pub run: Run,
    is_alone: bool,
    has_everybody: bool,
}

impl Trial {
    pub fn new(program: &Program, group: &[String]) -> Self {
        let mut part = program.clone();
        let worker = |name: &String| program.workers.iter().find(|it| it.name == *name).cloned();
        part.workers = group.iter().filter_map(worker).collect();
        let parsed = parse(&part.in_turn());
        let (is_alone, has_everybody) = (group.len() == 1, group.len() == program.workers.len());
        Self { run: fencelab::run(&parsed.timeline), parsed, is_alone, has_everybody }
    }

    /// Whether its result is the right one. If not, the exercise's bug shows even here.
    fn is_right(&self) -> bool {
        // One of several workers needn't reach a `finally`.
        let checks_finally = !self.is_alone || self.has_everybody;
        let mut missed_goals = self.run.missed_goals.iter();
        self.run.verdicts.iter().all(|it| it.holds() || is_cause(it.property))
            && self.run.events.iter().all(|it| !matches!(it.kind, EventKind::Denied { .. }))
            && !missed_goals.any(|missed| missed.goal.always || checks_finally)
    }

    fn name(&self, store: StoreId, row: RowId) -> (&str, &str) {
        let cast = &self.parsed.timeline.cast;
        (cast.store(store).raw(), cast.row(row).raw())
    }

    /// Whether a right program would change this row, too, even if this one gets its value wrong.
    fn has_to_change(&self, name: (&str, &str), values: &[Option<Value>]) -> bool {
        let mut goals = self
            .parsed
            .timeline
            .goals
            .iter()
            .filter(|it| it.always && self.name(it.store, it.row) == name);
        match values.get(1) {
            Some(first) => goals.all(|it| it.comparison.holds(*first, &self.parsed.timeline.cast)),
            None => self.run.events.iter().any(|it| {
                matches!(it.kind, EventKind::WriteRejected { request, reason }
                    if self.name(request.store, request.row) == name
                        && matches!(reason, Reason::Stale { .. } | Reason::Duplicate { .. }))
            }),
        }
    }

    /// The writes to these stores that replace a value whatever it is. Without the lock, none of them would count as lost.
    pub fn blind_writes(&self, stores: &[String]) -> Vec<Sent> {
        let timeline = &self.parsed.timeline;
        let mut all = sent_writes(&self.parsed, &self.run);
        all.retain(|Sent { request, .. }| {
            let spec = &timeline.stores[request.store.index()];
            let is_conditional = match spec.policy.value {
                Policy::Version | Policy::Content => request.read.is_some(),
                policy => policy == Policy::Absent,
            };
            let name = self.name(request.store, request.row).0;
            let counts = spec.forwards.is_some() || stores.iter().any(|store| store == name);
            counts && !is_conditional && !request.adds && request.based_on.is_none()
        });
        all
    }

    /// What the student's run lacks of this one's result.
    pub fn is_missed_by(&self, own: &Self, stores: &[String], lang: Lang) -> Option<String> {
        let is_right = self.is_right();
        let [before, after] = [self, own].map(|trial| rows(&trial.parsed, &trial.run, stores));
        for name in before.keys().chain(after.keys()) {
            let [given, changed] =
                [&before, &after].map(|it| it.get(name).map_or(&[][..], |it| it));
            let [wanted, found] = [(self, given), (own, changed)].map(|(trial, values)| {
                let last = values.last().copied().flatten();
                last.map_or(say!(lang, zh: "空", en: "nothing"), |it| {
                    format!("\"{}\"", trial.parsed.timeline.cast.value(it))
                })
            });
            let place = if name.1.is_empty() {
                name.0.to_owned()
            } else {
                format!("{} row {}", name.0, name.1)
            };
            if is_right && wanted != found {
                return Some(say!(lang,
                    zh: "{place}最后是{found}，应该是{wanted}",
                    en: "{place} ends with {found} instead of {wanted}"));
            }
            if !is_right && changed.len() < 2 && self.has_to_change(*name, given) {
                return Some(
                    say!(lang, zh: "{place}没有被写入", en: "nothing is written to {place}"),
                );
            }
        }
        let [wanted, done] =
            [self, own].map(|it| it.run.jobs.iter().filter(|it| it.finished).count());
        (done < if is_right { wanted } else { wanted.min(1) })
            .then(|| say!(lang, zh: "有任务没有做完", en: "a job doesn't get done"))
    }
}
