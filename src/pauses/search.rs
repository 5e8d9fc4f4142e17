//! Lists the runs of a test, judges each, and decides whether the test has passed.

use super::{
    plan::{Plan, REQUESTS_MAX},
    report::{self, Complaint, Failure, FailureKind, Pass},
    request::{Call, Reply, RequestId},
    schedule::{Schedule, Start},
    step::{Step, StepEvent},
    story::Story,
    trial::{Stop, Trial},
};
use crate::{ids::ValueId, timeline::limits::WORKERS_MAX};
use std::{collections::BTreeSet, sync::Arc};

/// How many steps a failure shows of a run that never ends.
const ENDLESS_STEPS_SHOWN: usize = 30;

/// The start of the first run. Its workers take turns, so even timers that nobody can seed leave its requests the same.
const FIRST_START: Start = Start { together: false, first: 0 };

/// What a failure's message needs from the user's language.
pub trait Driver {
    /// A value, as a reader should see it.
    fn describe(&self, value: ValueId) -> String;
    /// The lines of the user's code that sent a request that was [hit](super::Ticket::is_hit), innermost first.
    fn places(&self, request: RequestId) -> Vec<String>;
    /// The option that replays this run, as code.
    fn replay_option(&self, replay: &str) -> String;
    /// The option of a write that depends on no read, as code.
    fn blind_write_option(&self) -> &'static str;
}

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
        Ok(Self {
            plan: Arc::new(plan),
            waiting,
            first_requests: None,
            has_met_on_row: false,
            has_met_on_lock: false,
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
        let judgement = Judgement { plan: &self.plan, trial, driver, runs: self.runs };
        judgement.has_ended()?;
        if let Some(first) = &self.first_requests {
            judgement.repeats(first)?;
        }
        judgement.has_held(check_error)?;
        self.note_meetings(&trial.steps);

        if self.plan.replay.is_some() {
            let unreached = || Complaint::UnreachedReplay.failure(self.runs, self.plan.lang);
            return if trial.decisions_left == 0 { Ok(()) } else { Err(unreached()) };
        }
        if self.first_requests.is_none() {
            // The first run is made twice, to notice state that one run leaves for the next.
            self.first_requests = Some(requests_before_trouble(&trial.steps));
            self.waiting.insert(trial.schedule);
        }
        self.waiting.extend(&trial.branches);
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
        } else if is_at_risk {
            return Ok(Pass {
                runs: *runs,
                requests: *requests,
                message: report::passed(plan, *runs),
            });
        } else if self.has_met_on_lock {
            Complaint::MetOnlyOnLock
        } else {
            Complaint::NeverMet
        };
        Err(complaint.failure(*runs, plan.lang))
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
    let starts =
        (0..count).flat_map(|first| [false, true].map(|together| Start { together, first }));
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

/// Judges one run.
struct Judgement<'j> {
    plan: &'j Plan,
    trial: &'j Trial,
    driver: &'j dyn Driver,
    /// How many runs were tried, with this one.
    runs: u32,
}

impl Judgement<'_> {
    fn has_ended(&self) -> Result<(), Failure> {
        let complaint = match (self.trial.stop, self.trial.unfinished()) {
            (None, _) => return Ok(()),
            (Some(Stop::InvalidLease { worker }), _) => {
                let complaint = Complaint::InvalidLease(&self.plan.workers[worker]);
                return Err(complaint.failure(self.runs, self.plan.lang));
            }
            (Some(Stop::Endless), (worker, true)) => {
                Complaint::KeepsSending(&self.plan.workers[worker])
            }
            (Some(Stop::Endless), (worker, false)) => Complaint::Stuck(&self.plan.workers[worker]),
        };

        let steps = &self.trial.steps;
        let last_trouble =
            steps.iter().rposition(|step| !matches!(step.event, StepEvent::Answered(..)));
        let shown = steps.len().min(last_trouble.unwrap_or(0) + ENDLESS_STEPS_SHOWN);
        Err(self.complain(&complaint, self.story(&steps[..shown], true)))
    }

    /// A run that starts like the first has to send the same requests, until it has trouble.
    fn repeats(&self, first: &Requests) -> Result<(), Failure> {
        if self.trial.schedule.start != FIRST_START {
            return Ok(());
        }
        let requests = requests_before_trouble(&self.trial.steps);
        let missing = first.difference(&requests).filter(|_| self.trial.troubles.is_empty());
        let Some((worker, call, target)) = requests.difference(first).chain(missing).next() else {
            return Ok(());
        };
        let complaint =
            Complaint::Unrepeatable { worker: &self.plan.workers[*worker], call, target };
        Err(complaint.failure(self.runs, self.plan.lang))
    }

    fn has_held(&self, check_error: Option<&str>) -> Result<(), Failure> {
        let lang = self.plan.lang;
        let story = self.story(&self.trial.steps, true);
        if let Some(error) = story.error(lang) {
            return Err(self.complain(&Complaint::TooLarge(&error), story));
        }
        if !story.has_same_answers() {
            return Err(self.complain(&Complaint::Disagreement, story));
        }

        let thrown = self.trial.thrown.as_ref();
        let thrown = thrown
            .map(|(worker, error)| Complaint::Threw { worker: &self.plan.workers[*worker], error });
        let complaint = thrown.or(check_error.map(Complaint::Check));
        let Some(harm) = story.harm() else {
            return complaint.map_or(Ok(()), |complaint| Err(self.complain(&complaint, story)));
        };

        let story = story.spread_out();
        let mut remarks = Vec::from_iter(complaint.map(|complaint| complaint.sentence(lang)));
        if self.story(&self.trial.steps, false).harm().is_none() {
            remarks.push(report::rests_on_read(self.driver.blind_write_option(), lang));
        }
        Err(self.failure(FailureKind::Harm, story.headline(harm, lang), &story, remarks))
    }

    fn story(&self, steps: &[Step], infers_reads: bool) -> Story {
        Story::new(self.plan, steps, infers_reads, &|value| self.driver.describe(value))
    }

    fn complain(&self, complaint: &Complaint<'_>, story: Story) -> Failure {
        let headline = complaint.sentence(self.plan.lang);
        self.failure(complaint.kind(), headline, &story.spread_out(), Vec::new())
    }

    fn failure(
        &self,
        kind: FailureKind,
        headline: String,
        story: &Story,
        remarks: Vec<String>,
    ) -> Failure {
        let Self { plan, trial, driver, runs } = *self;
        let lang = plan.lang;
        let timeline = story.to_text(lang);
        let replay = trial.schedule.to_string();

        let mut lines = vec![headline];
        for trouble in &trial.troubles {
            lines.push(report::trouble(trouble, plan, story.pause(), &driver.places(trouble.id)));
        }
        if trial.troubles.is_empty() {
            lines.push(report::no_trouble(lang));
        }
        if runs > 1 && trial.schedule == Schedule::plain(FIRST_START) {
            lines.push(report::passed_at_first(lang));
        }
        if !trial.steps.is_empty() {
            lines.push(format!("\n{}\n", report::shown_steps(&timeline, lang)));
        }
        lines.extend(remarks);
        lines.push(report::how_to_replay(&driver.replay_option(&replay), lang));
        Failure {
            kind,
            message: lines.join("\n"),
            timeline: Some(timeline),
            replay: Some(replay),
            runs,
        }
    }
}
