//! Stops each worker of a program after each statement, for good, and sees whether the others still get the work done.
//! The explorer only pauses a worker, so a lock that never expires would repair any program.

use super::{
    case::Case,
    grade::{Grade, Reason},
    lease::{Leases, time_to_expire},
    results::final_values,
};
use fencelab::{
    explore::game::Stake,
    program::Program,
    sim::EventKind,
    timeline::{ast::Property, parse},
};
use std::collections::BTreeMap;

/// How much a worker has done.
#[derive(Clone, Copy, Default)]
struct Work {
    /// Those that a store with results has accepted.
    writes: usize,
    /// Those that it has finished.
    jobs: usize,
}

/// What follows one stop.
struct Ending {
    /// The stopped worker's last statement.
    statement: String,
    values: BTreeMap<(String, String), String>,
    /// By worker.
    work: BTreeMap<String, Work>,
    has_endless_lock: bool,
}

impl Ending {
    fn new(timeline: &str, holder: &str, stores: &[String], leases: &Leases) -> Self {
        let parsed = parse(timeline);
        let run = fencelab::run(&parsed.timeline);
        let cast = &parsed.timeline.cast;
        let name = |client| cast.client(client).raw().to_owned();

        let mut work = BTreeMap::<String, Work>::new();
        for event in &run.events {
            if let EventKind::WriteAccepted { request } = event.kind
                && stores.iter().any(|store| store == cast.store(request.store).raw())
            {
                work.entry(name(request.client)).or_default().writes += 1;
            }
        }
        for job in run.jobs.iter().filter(|job| job.finished) {
            work.entry(name(job.client)).or_default().jobs += 1;
        }
        let mut lines = parsed.timeline.lines.iter();
        let last =
            lines.rfind(|line| line.statement.subject().is_some_and(|own| name(own) == holder));
        Self {
            statement: last.map_or("", |line| line.span.of(parsed.text())).to_owned(),
            values: final_values(&parsed, &run, stores),
            work,
            has_endless_lock: leases.endless_lock(&parsed, &run).is_some(),
        }
    }

    fn total(&self) -> Work {
        let writes = self.work.values().map(|work| work.writes).sum();
        let jobs = self.work.values().map(|work| work.jobs).sum();
        Work { writes, jobs }
    }

    fn has_result_of(&self, other: &Self) -> bool {
        self.values == other.values && (self.total().jobs > 0 || other.total().jobs == 0)
    }

    fn has_all_work_of(&self, other: &Self) -> bool {
        other.work.iter().all(|(worker, wanted)| {
            let done = self.work.get(worker).copied().unwrap_or_default();
            done.writes >= wanted.writes && done.jobs >= wanted.jobs
        })
    }
}

/// For each worker: what follows if it stops before its first statement, and after each.
type Stops = BTreeMap<String, Vec<Ending>>;

fn stops(program: &Program, stores: &[String], leases: &Leases) -> Stops {
    let wait = time_to_expire(&program.statements().timeline);
    let mut all = BTreeMap::new();
    for (place, holder) in program.workers.iter().enumerate() {
        let mut reordered = program.clone();
        reordered.workers[..=place].rotate_right(1);
        // An answer may list its workers in another order than the exercise.
        reordered.workers[1..].sort_by(|one, other| one.name.cmp(&other.name));
        let timelines = reordered.with_first_worker_stopped(wait);
        let endings = timelines.iter().map(|text| Ending::new(text, &holder.name, stores, leases));
        all.insert(holder.name.clone(), endings.collect());
    }
    all
}

/// An answer's workers take over wherever the exercise's do.
pub fn takes_over(case: &Case) -> Grade {
    let Some(leases) = Leases::of(case.start.timeline) else { return Grade::KEPT };
    // A run lasts a day at most, so it couldn't wait for every longer lease.
    let shortened = leases.put_back(case.answer.document);
    let answer = shortened.as_ref().unwrap_or(case.answer.document);
    let Some(programs) = case.start.document.program().zip(answer.program()) else {
        return Grade::KEPT;
    };

    let [given, own] =
        <[_; 2]>::from(programs).map(|program| stops(program, &case.stores, &leases));
    let stuck = own.into_iter().filter_map(|(holder, own)| {
        let statement = first_stuck(&own, given.get(&holder)?, case.given.stake)?.statement.clone();
        Some(Reason::NoTakeover(holder, statement))
    });
    stuck.collect()
}

fn first_stuck<'e>(
    own: &'e [Ending],
    given: &[Ending],
    stake: Option<Stake>,
) -> Option<&'e Ending> {
    let unhindered = own.first()?;
    let whole = own.last()?;
    // A program can't commit two writes together. So if a takeover repeats the work, as with a mail, the repair may
    // claim that work first, although a crash then loses it.
    let may_claim = given.iter().any(|ending| is_more(ending.total(), whole.total(), stake));
    own.iter().find(|ending| {
        let is_taken_over = ending.has_all_work_of(unhindered)
            || ending.has_result_of(unhindered)
            || ending.has_result_of(whole);
        let is_excused = may_claim || given.iter().any(|other| ending.has_result_of(other));
        !is_taken_over && (ending.has_endless_lock || !is_excused)
    })
}

/// A repeated job counts only if the exercise forbids that.
fn is_more(work: Work, needed: Work, stake: Option<Stake>) -> bool {
    let jobs_count = matches!(stake, None | Some(Stake::Property(Property::JobRanTwice)));
    work.writes > needed.writes || jobs_count && work.jobs > needed.jobs
}
