//! Checks that a fix doesn't keep its promise by leaving work undone: in turns, every job and write has to take effect.
//!
//! A worker that breaks the promise even in turns, as by repeating a job, is meant to be stopped. So it's left out.

use super::promise;
use fencelab::{
    Run, explore,
    ids::{Cast, RowId, StoreId},
    program::{Document, Program},
    sim::{EventKind, Moment},
    timeline::parse,
};
use fencelab_lesson::{Words, bilingual, question::Proof};
use std::{
    cmp::Reverse,
    collections::{BTreeMap, BTreeSet},
};

/// What the fix costs.
pub enum Cost {
    /// All work takes effect.
    Nothing,
    /// What doesn't take effect with the fix.
    Work(Words),
    /// How the two proofs differ in more than the fix.
    OtherStory(Words),
}

/// The message for a fix with [`Cost::Work`].
#[must_use]
pub fn stops_work(Words { zh, en }: &Words) -> Words {
    bilingual!(
        zh: "这个改法把该做的事也拦住了：即使轮流执行，{zh}",
        en: "this fix also stops work that should be done: even when the workers take turns, {en}",
    )
}

/// The message for a fix whose [`cost`] is unknown.
#[must_use]
pub fn cannot_take_turns() -> Words {
    bilingual!(
        zh: "没法让这个proof里的worker轮流执行：请改写成程序（worker A, B:）",
        en: "the workers of this proof can't be run in turns: write it as a program (`worker A, B:`)",
    )
}

/// Runs both proofs in turns. `None` if one can't be run like that.
pub fn cost(fixed: &dyn Workers, unfixed: &dyn Workers) -> Option<Cost> {
    let names = unfixed.names();
    if let Some(name) = names.iter().find(|name| !fixed.names().contains(name)) {
        return Some(Cost::OtherStory(
            bilingual!(zh: "少了worker {name}", en: "worker {name} is missing"),
        ));
    }

    let rightful = rightful_groups(unfixed, &names);
    let mut first_cost = None;
    for group in if rightful.is_empty() { vec![names] } else { rightful } {
        let before = unfixed.run(&group)?;
        let after = fixed.run(&group)?;
        let other_start = after.other_start(&before).map(Cost::OtherStory);
        let Some(cost) = other_start.or_else(|| after.loss(&before).map(Cost::Work)) else {
            return Some(Cost::Nothing);
        };
        first_cost.get_or_insert(cost);
    }
    first_cost
}

/// The largest groups of workers that keep the promise without the fix. The fix has to let one of them through.
fn rightful_groups(unfixed: &dyn Workers, names: &[String]) -> Vec<Vec<String>> {
    let mut rightful: Vec<Vec<String>> = Vec::new();
    for group in groups(names) {
        if rightful.first().is_some_and(|largest| group.len() < largest.len()) {
            break;
        }
        if unfixed.run(&group).is_some_and(|turns| turns.keeps_promise) {
            rightful.push(group);
        }
    }
    rightful
}

/// Each choice of some workers: the largest first, and among those, the one with the earliest workers.
fn groups(names: &[String]) -> Vec<Vec<String>> {
    let mut groups = vec![Vec::new()];
    for name in names.iter().rev() {
        let with_name = groups.iter().map(|rest| [std::slice::from_ref(name), rest].concat());
        groups = with_name.chain(groups.iter().cloned()).collect();
    }
    groups.retain(|group| !group.is_empty());
    groups.sort_by_key(|group| Reverse(group.len()));
    groups
}

/// The workers of a proof.
pub trait Workers {
    /// In their order.
    fn names(&self) -> Vec<String>;

    /// Runs only these, one after the other.
    fn run(&self, names: &[String]) -> Option<Turns>;
}

/// The workers of a program, or the clients of a timeline.
pub struct ProgramWorkers {
    program: Program,
    /// The harm that the promise denies.
    property: Option<String>,
}

impl ProgramWorkers {
    /// `None` if no program can say what a timeline's clients do.
    #[must_use]
    pub fn of(proof: &Proof) -> Option<Self> {
        let program = explore::program_of(&Document::parse(&proof.text).parsed)?;
        Some(Self { program, property: proof.property.clone() })
    }
}

impl Workers for ProgramWorkers {
    fn names(&self) -> Vec<String> {
        self.program.workers.iter().map(|worker| worker.name.clone()).collect()
    }

    fn run(&self, names: &[String]) -> Option<Turns> {
        let mut program = self.program.clone();
        program.workers.retain(|worker| names.contains(&worker.name));
        Some(Turns::of_timeline(&program.in_turn(), self.property.as_deref()))
    }
}

/// What comes of workers that run one after the other.
#[derive(Default)]
pub struct Turns {
    /// Whether the promise holds.
    pub keeps_promise: bool,
    /// The workers that change a value.
    pub writers: BTreeSet<String>,
    /// The workers with a rejected write. The retry of a write that has got in doesn't count.
    pub rejected: BTreeSet<String>,
    /// The value of each row or column at the start, by its name.
    pub start: BTreeMap<String, String>,
    /// The same at the end.
    pub end: BTreeMap<String, String>,
    /// How often each job is finished, by its name.
    pub jobs: BTreeMap<String, usize>,
}

impl Turns {
    fn of_timeline(text: &str, property: Option<&str>) -> Self {
        let timeline = parse(text).timeline;
        let cast = &timeline.cast;
        let run = fencelab::run(&timeline);
        let mut turns = Self {
            keeps_promise: !promise::is_broken(text, property),
            jobs: finished_jobs(&run, cast),
            ..Self::default()
        };

        let mut moment = Moment::default();
        let mut start = None;
        let mut applied = BTreeSet::new();
        for event in &run.events {
            let before = rows(&moment, cast);
            moment.apply(event);
            let Some(client) = event.kind.client() else { continue };
            let worker = cast.client(client).raw().to_owned();
            start.get_or_insert_with(|| before.clone());
            match event.kind {
                EventKind::WriteAccepted { request } => {
                    applied.insert(request.write);
                    if rows(&moment, cast) != before {
                        turns.writers.insert(worker);
                    }
                }
                EventKind::WriteRejected { request, .. } if !applied.contains(&request.write) => {
                    turns.rejected.insert(worker);
                }
                _ => {}
            }
        }
        Self { start: start.unwrap_or_default(), end: rows(&moment, cast), ..turns }
    }

    /// The fix may add a column or a store, or do without one.
    fn other_start(&self, without: &Self) -> Option<Words> {
        without.start.iter().find_map(|(name, wanted)| {
            let value = self.start.get(name).filter(|value| *value != wanted)?;
            Some(bilingual!(
                zh: "{name}起初是“{value}”，而不是“{wanted}”",
                en: "`{name}` starts as “{value}” instead of “{wanted}”",
            ))
        })
    }

    /// What doesn't take effect here, although it does `without` the fix.
    fn loss(&self, without: &Self) -> Option<Words> {
        for worker in without.writers.difference(&without.rejected) {
            if self.rejected.contains(worker) {
                return Some(
                    bilingual!(zh: "{worker}有写入被拒绝", en: "a write of {worker} is rejected"),
                );
            }
            if !self.writers.contains(worker) {
                return Some(
                    bilingual!(zh: "{worker}什么也没写进去", en: "{worker} changes nothing"),
                );
            }
        }

        let mut jobs = without.jobs.iter();
        if let Some((job, _)) = jobs.find(|(job, count)| self.jobs.get(*job) < Some(count)) {
            return Some(bilingual!(zh: "有任务（{job}）没有做", en: "a job (`{job}`) isn't done"));
        }

        // A fix that lets in a write which used to be rejected ends with other values.
        if !without.keeps_promise || !without.rejected.is_subset(&self.rejected) {
            return None;
        }
        let mut written =
            without.end.iter().filter(|(name, end)| without.start.get(*name) != Some(end));
        written.find_map(|(name, wanted)| {
            let value = self.end.get(name).filter(|value| *value != wanted)?;
            Some(bilingual!(
                zh: "{name}最后是“{value}”，而不是“{wanted}”",
                en: "`{name}` ends as “{value}” instead of “{wanted}”",
            ))
        })
    }
}

/// The value of each row, by its name.
fn rows(moment: &Moment, cast: &Cast) -> BTreeMap<String, String> {
    let stores = (0..).map(StoreId).take(cast.stores.len());
    let first_rows = stores.map(|store| (store, RowId(0), moment.row(store, RowId(0))));
    let named = first_rows.chain(moment.rows()).map(|(store, row, state)| {
        let name = format!("{} {}", cast.store(store), cast.row(row));
        (name.trim_end().to_owned(), state.value.map(|value| cast.value(value)).unwrap_or_default())
    });
    named.collect()
}

fn finished_jobs(run: &Run, cast: &Cast) -> BTreeMap<String, usize> {
    let mut counts = BTreeMap::new();
    for job in run.jobs.iter().filter(|job| job.finished) {
        let name = job.task.map(|task| format!("work task {}", cast.task(task)));
        *counts.entry(name.unwrap_or_else(|| "work".to_owned())).or_default() += 1;
    }
    counts
}
