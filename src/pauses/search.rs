//! Lists the runs of a test, judges each, and decides whether the test has passed.

use super::{
    judgement::{Driver, Judgement},
    plan::{Plan, REQUESTS_MAX},
    report::{self, Complaint, Excused, Failure, Pass},
    request::{Call, Reply},
    schedule::{Pace, Schedule, Start},
    step::{Step, StepEvent},
    trial::Trial,
};
use crate::timeline::limits::WORKERS_MAX;
use std::{collections::BTreeSet, sync::Arc};

/// The start of the first run. Its workers take turns, so even timers that nobody can seed leave its requests the same.
const FIRST_START: Start = Start { pace: Pace::Turns, first: 0 };

/// Which worker has sent which kind of request to which lock or row.
type Requests = BTreeSet<(usize, &'static str, String)>;

/// The runs of one test.
pub struct Search {
    plan: Arc<Plan>,
    waiting: BTreeSet<Schedule>,
    /// The requests of the first run, once that has ended.
    first_requests: Option<Requests>,
    has_met_on_row: bool,
    has_met_on_lock: bool,
    uses_store: bool,
    has_written: bool,
    excused: Excused,
    runs: u32,
    requests: u32,
}

impl Search {
    /// Starts a test.
    ///
    /// # Errors
    /// If the plan has a wrong setting.
    pub fn new(plan: Plan) -> Result<Self, Failure> {
        let waiting =
            first_schedules(&plan).map_err(|complaint| complaint.failure(0, plan.lang))?;
        let uses_store = plan.store.rows().next().is_some();
        Ok(Self {
            plan: Arc::new(plan),
            waiting,
            first_requests: None,
            has_met_on_row: false,
            has_met_on_lock: false,
            uses_store,
            has_written: false,
            excused: Excused::default(),
            runs: 0,
            requests: 0,
        })
    }

    /// The next run, or `None` once it's time to [`finish`](Self::finish).
    pub fn next_trial(&mut self) -> Option<Trial> {
        if self.requests >= REQUESTS_MAX {
            return None;
        }
        let schedule = self.waiting.pop_first()?;
        Some(Trial::new(Arc::clone(&self.plan), schedule))
    }

    /// Judges a run that has ended. `check_error` is what the user's check has failed with.
    ///
    /// # Errors
    /// If the run fails the test.
    pub fn judge(
        &mut self,
        trial: &Trial,
        check_error: Option<&str>,
        driver: &dyn Driver,
    ) -> Result<(), Failure> {
        self.runs += 1;
        self.requests += trial.requests;
        let is_repeated = self.first_requests.is_some()
            && trial.decisions.schedule == Schedule::plain(FIRST_START);
        let judgement = Judgement { plan: &self.plan, trial, driver, runs: self.runs, is_repeated };
        judgement.require_end()?;
        self.require_same_requests(trial)?;
        judgement.require_no_failure(check_error)?;
        self.note_meetings(&trial.steps);
        if let Some(error) = &trial.excused {
            self.excused.runs += 1;
            self.excused.first_error.get_or_insert_with(|| error.clone());
        }

        if self.plan.replay.is_some() {
            let unreached = || Complaint::UnreachedReplay.failure(self.runs, self.plan.lang);
            return if trial.decisions.left == 0 { Ok(()) } else { Err(unreached()) };
        }
        if self.first_requests.is_none() {
            // The first run is made twice, to notice state that one run leaves for the next.
            self.first_requests = Some(requests_before_trouble(&trial.steps));
            self.waiting.insert(trial.decisions.schedule);
        }
        self.waiting.extend(&trial.decisions.branches);
        Ok(())
    }

    /// The result of a test in which no run has failed.
    ///
    /// # Errors
    /// If the test has stopped at its limit, or nothing was at risk.
    pub fn finish(&self) -> Result<Pass, Failure> {
        let Self { plan, runs, requests, .. } = self;
        let is_at_risk = self.has_met_on_row || (self.has_met_on_lock && plan.has_check);
        let complaint = if !self.waiting.is_empty() {
            Complaint::TooManyRequests { runs: *runs }
        } else if self.uses_store && !self.has_written {
            Complaint::NothingWritten
        } else if is_at_risk {
            return Ok(Pass {
                runs: *runs,
                requests: *requests,
                message: report::passed(plan, *runs, &self.excused),
            });
        } else if self.has_met_on_lock {
            Complaint::MetOnlyOnLock
        } else {
            Complaint::NeverMet
        };
        Err(complaint.failure(*runs, plan.lang))
    }

    /// A run that starts like the first has to send the same requests, until it has trouble.
    fn require_same_requests(&self, trial: &Trial) -> Result<(), Failure> {
        let starts_like_first = trial.decisions.schedule.start == FIRST_START;
        let Some(first) = self.first_requests.as_ref().filter(|_| starts_like_first) else {
            return Ok(());
        };

        let requests = requests_before_trouble(&trial.steps);
        let missing = first.difference(&requests).filter(|_| trial.troubles.is_empty());
        let Some((worker, call, target)) = requests.difference(first).chain(missing).next() else {
            return Ok(());
        };
        let complaint =
            Complaint::Unrepeatable { worker: &self.plan.workers[*worker], call, target };
        Err(complaint.failure(self.runs, self.plan.lang))
    }

    fn note_meetings(&mut self, steps: &[Step]) {
        if self.has_met_on_row {
            return;
        }
        let mut locks = BTreeSet::new();
        let mut rows = BTreeSet::new();
        let mut written = BTreeSet::new();
        for Step { worker, event, .. } in steps {
            let StepEvent::Answered(request, reply) = event else { continue };
            let target = request.target.as_str();
            if request.call.is_about_lock() {
                locks.insert((target, *worker));
            } else if request.call.is_about_row() {
                rows.insert((target, *worker));
            }
            if reply.has_written() {
                written.insert(target);
            }
        }

        let is_shared = |used: &BTreeSet<(&str, usize)>, target: &str| {
            used.iter().filter(|(other, _)| *other == target).count() > 1
        };
        self.uses_store |= !rows.is_empty();
        self.has_written |= !written.is_empty();
        self.has_met_on_row = written.iter().any(|row| is_shared(&rows, row));
        self.has_met_on_lock |= locks.iter().any(|(lock, _)| is_shared(&locks, lock));
    }
}

/// The runs without any trouble, or else the replay.
fn first_schedules(plan: &Plan) -> Result<BTreeSet<Schedule>, Complaint<'_>> {
    let count = plan.workers.len();
    if !(2..=WORKERS_MAX).contains(&count) {
        return Err(Complaint::WorkerCount);
    }
    let mut names = BTreeSet::new();
    if let Some(name) = plan.workers.iter().find(|name| !names.insert(*name)) {
        return Err(Complaint::SameName(name));
    }
    // A timeline's store starts with values alone.
    let backup = plan.store.backup();
    if !backup.recorded.is_empty() || backup.rows.iter().any(|row| row.watermark.is_some()) {
        return Err(Complaint::UsedStore);
    }

    if let Some(replay) = &plan.replay {
        let schedule = Schedule::parse(replay, count).ok_or(Complaint::UnreadableReplay(replay))?;
        return Ok(BTreeSet::from([schedule]));
    }
    let starts = (0..count).flat_map(|first| Pace::ALL.map(|pace| Start { pace, first }));
    Ok(starts.map(Schedule::plain).collect())
}

/// Heartbeats are left out, because their number depends on the time that the work takes. So are keys, which may be random.
fn requests_before_trouble(steps: &[Step]) -> Requests {
    let mut requests = Requests::new();
    for Step { worker, event, .. } in steps {
        let StepEvent::Answered(request, reply) = event else { break };
        if !matches!(request.call, Call::Renew { .. } | Call::Check { .. } | Call::Recorded) {
            requests.insert((*worker, request.call.name(), request.target.clone()));
        }
        if *reply == Reply::Lost {
            break;
        }
    }
    requests
}
