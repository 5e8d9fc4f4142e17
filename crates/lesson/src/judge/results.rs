//! Rules about what a repair still gets done: in a timeline's own run, and when the workers take turns.

use super::{
    case::{Case, Story},
    grade::{Grade, Limit, Reason},
    lease::Leases,
    unlocked::{Sent, lost_lock, sent_writes},
};
use fencelab::{
    Run,
    explore::{game::Stake, program_of},
    ids::{RowId, StoreId, Value},
    program::{Document, Program},
    sim::{Change, EventKind},
    store::{self, Policy},
    timeline::{
        Parsed,
        ast::{Action, FinalClaim, Property, Statement},
        parse,
    },
    verdict::locks_out,
};
use std::collections::{BTreeMap, BTreeSet};

/// The start and the answer can both be run in turns.
pub fn can_take_turns(case: &Case) -> Grade {
    let stuck =
        [&case.start, &case.answer].into_iter().find(|story| program(story.document).is_none());
    stuck.map(|_| Reason::NoTurns).into_iter().collect()
}

fn program(document: &Document) -> Option<Program> {
    document.program().cloned().or_else(|| program_of(document.parsed()))
}

/// The workers get as much done as the exercise's, alone and in turns.
pub fn same_results(case: &Case) -> Grade {
    let Some(given) = program(case.start.document) else { return Grade::KEPT };
    // A program can renew only so often in one lease, so a timeline's watchdog may need the exercise's shorter one.
    let shortened = || Leases::of(case.start.timeline)?.put_back(case.answer.document);
    let Some(own) = program(case.answer.document).or_else(|| program(&shortened()?)) else {
        return Reason::NoTurns.into();
    };
    let names: Vec<_> = given.workers.iter().map(|worker| worker.name.clone()).collect();
    let in_turn = (2..=names.len()).map(|count| &names[..count]);

    let mut reasons = Vec::new();
    for group in names.chunks(1).chain(in_turn) {
        let [before, after] = [&given, &own].map(|program| Trial::new(program, group));
        if after.run.cut {
            return Grade::Undecided(Limit::Events);
        }
        let needs_lock = match case.given.stake {
            Some(Stake::Goals) => Vec::new(),
            // Without a lock, nobody releases another's.
            Some(Stake::ForeignRelease) => sent_writes(&after.parsed, &after.run),
            _ => after.blind_writes(&case.stores),
        };
        reasons.extend(lost_lock(&sent_writes(&before.parsed, &before.run), &needs_lock));
        reasons.extend(before.missed_by(&after, group, &case.stores));
    }
    reasons.into_iter().collect()
}

/// In a timeline's own run, a repair shuts nobody out unless the goals ask for that, and brings no new harm.
pub fn no_worse_run(case: &Case) -> Grade {
    let stories = [&case.start, &case.answer];
    let goals = || case.given.expectations();
    let mut reasons = Vec::new();

    // If the bug is who holds the lock, then one client has to be denied.
    let may_deny = goals().any(|goal| {
        matches!(
            goal,
            FinalClaim::Holder(..)
                | FinalClaim::Holds(Property::TwoBelieveTheyHold | Property::JobRanTwice)
        )
    });
    let [holders, own_holders] = stories.map(holders);
    if !may_deny || own_holders.is_empty() {
        reasons.extend(
            holders.difference(&own_holders).map(|name| Reason::LockedOut((*name).to_owned())),
        );
    }

    let [writers, own_writers] = stories.map(|story| writers(&story.run));
    // Rejecting the only write may be the goal.
    let may_reject = writers == 1 && goals().any(|goal| !matches!(goal, FinalClaim::Holds(_)));
    if writers > 0 && own_writers == 0 && !may_reject {
        reasons.push(Reason::NoWriteAccepted);
    }
    if finished_jobs(&case.start.run) > 0 && finished_jobs(&case.answer.run) == 0 {
        reasons.push(Reason::NoJobDone);
    }

    let is_new =
        |harm: &Property| has_harm(&case.answer.run, *harm) && !has_harm(&case.start.run, *harm);
    reasons
        .into_iter()
        .chain(Property::ALL.into_iter().filter(is_new).map(Reason::NewHarm))
        .collect()
}

fn holders<'d>(story: &Story<'d>) -> BTreeSet<&'d str> {
    let holders = story.run.events.iter().filter_map(|event| match event.kind {
        EventKind::Granted { client, .. } => Some(story.timeline.cast.client(client).raw()),
        _ => None,
    });
    holders.collect()
}

/// How many clients have a write accepted.
fn writers(run: &Run) -> usize {
    let writers = run.events.iter().filter_map(|event| match event.kind {
        EventKind::WriteAccepted { request } => Some(request.client),
        _ => None,
    });
    BTreeSet::from_iter(writers).len()
}

fn finished_jobs(run: &Run) -> usize {
    run.jobs.iter().filter(|job| job.finished).count()
}

/// A conflict that a version check rejects is no harm.
pub fn has_harm(run: &Run, property: Property) -> bool {
    if property == Property::RightfulHolderRefused {
        return locks_out(&run.events);
    }
    !is_cause(property)
        && run.verdicts.iter().any(|verdict| verdict.property == property && !verdict.holds())
}

/// Whether a property's violation can lead to harm, but isn't harm itself.
fn is_cause(property: Property) -> bool {
    use Property::{GrantOrderBroken, NonHolderWriteAccepted, TokensRegressed, TwoBelieveTheyHold};
    matches!(
        property,
        GrantOrderBroken | NonHolderWriteAccepted | TokensRegressed | TwoBelieveTheyHold
    )
}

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
struct Trial {
    parsed: Parsed,
    run: Run,
    is_alone: bool,
    has_everybody: bool,
}

impl Trial {
    fn new(program: &Program, group: &[String]) -> Self {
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
                        && matches!(reason, store::Reason::Stale { .. } | store::Reason::Duplicate { .. }))
            }),
        }
    }

    /// The writes to these stores that replace a value whatever it is. Without the lock, none of them would count as lost.
    fn blind_writes(&self, stores: &[String]) -> Vec<Sent> {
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

    /// Whether a worker that runs alone retries in vain, if its requests are lost in place of their replies.
    fn retries_in_vain(&self) -> bool {
        let mut timeline = self.parsed.timeline.clone();
        let mut has_retry = false;
        for line in &mut timeline.lines {
            match &mut line.statement {
                Statement::Do(_, Action::Write(write)) => {
                    write.travel.lost |= write.travel.reply_lost
                }
                Statement::Do(_, Action::Retry(_)) => has_retry = true,
                _ => {}
            }
        }
        self.is_alone && has_retry && writers(&fencelab::run(&timeline)) == 0
    }

    /// What the answer's run of the same workers lacks of this one's result.
    fn missed_by(&self, own: &Self, workers: &[String], stores: &[String]) -> Vec<Reason> {
        let is_right = self.is_right();
        let [before, after] = [self, own].map(|trial| rows(&trial.parsed, &trial.run, stores));
        let mut reasons = Vec::new();
        for name in BTreeSet::from_iter(before.keys().chain(after.keys())) {
            let [given, changed] =
                [&before, &after].map(|rows| rows.get(name).map_or(&[][..], Vec::as_slice));
            let [wanted, found] = [(self, given), (own, changed)].map(|(trial, values)| {
                values
                    .last()
                    .copied()
                    .flatten()
                    .map(|value| trial.parsed.timeline.cast.value(value))
            });
            let row = if name.1.is_empty() {
                name.0.to_owned()
            } else {
                format!("{} row {}", name.0, name.1)
            };
            if is_right && wanted != found {
                reasons.push(Reason::OtherResult { workers: workers.to_vec(), row, found, wanted });
            } else if !is_right && changed.len() < 2 && self.has_to_change(*name, given) {
                reasons.push(Reason::NothingWritten(workers.to_vec(), row));
            }
        }

        if locks_out(&own.run.events) && !locks_out(&self.run.events) {
            reasons.push(Reason::NewHarm(Property::RightfulHolderRefused));
        }
        if own.retries_in_vain() && !self.retries_in_vain() {
            reasons.push(Reason::RetryRejected(workers.concat()));
        }
        let jobs = finished_jobs(&self.run);
        if finished_jobs(&own.run) < if is_right { jobs } else { jobs.min(1) } {
            reasons.push(Reason::JobUndone(workers.to_vec()));
        }
        reasons
    }
}
