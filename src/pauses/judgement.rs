//! Judges one run, and puts its failure together.

use super::{
    labels::title,
    plan::Plan,
    report::{self, Complaint, Failure, FailureKind},
    request::RequestId,
    step::{Step, StepEvent},
    story::Story,
    trial::{Stop, Trial},
};
use crate::ids::ValueId;

/// How many steps a failure shows of a run that never ends.
const ENDLESS_STEPS_SHOWN: usize = 30;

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

pub(super) struct Judgement<'j> {
    pub(super) plan: &'j Plan,
    pub(super) trial: &'j Trial,
    pub(super) driver: &'j dyn Driver,
    /// How many runs were tried, with this one.
    pub(super) runs: u32,
    /// The same schedule has passed before.
    pub(super) is_repeated: bool,
}

impl Judgement<'_> {
    /// Fails if the run was stopped.
    pub(super) fn require_end(&self) -> Result<(), Failure> {
        let workers = &self.plan.workers;
        let complaint = match (self.trial.stop, self.trial.unfinished()) {
            (None, _) => return Ok(()),
            (Some(Stop::InvalidLease { worker }), _) => {
                return Err(
                    Complaint::InvalidLease(&workers[worker]).failure(self.runs, self.plan.lang)
                );
            }
            (Some(Stop::Blocked), _) => Complaint::Blocked,
            (Some(Stop::Endless), (worker, true)) => Complaint::KeepsSending(&workers[worker]),
            (Some(Stop::Endless), (worker, false)) => Complaint::Stuck(&workers[worker]),
        };

        let steps = &self.trial.steps;
        let last_trouble =
            steps.iter().rposition(|step| !matches!(step.event, StepEvent::Answered(..)));
        let shown = steps.len().min(last_trouble.unwrap_or(0) + ENDLESS_STEPS_SHOWN);
        Err(self.complain(&complaint, &steps[..shown]))
    }

    /// Fails if the run has harm, a worker has thrown without an excuse, or the user's check has failed.
    pub(super) fn require_no_failure(&self, check_error: Option<&str>) -> Result<(), Failure> {
        let (lang, steps) = (self.plan.lang, &self.trial.steps);
        let story = self.quick_story(true);
        if let Some(error) = story.error(lang) {
            return Err(self.complain(&Complaint::TooLarge(&error), steps));
        }
        if !story.has_same_answers() {
            return Err(self.complain(&Complaint::Disagreement, steps));
        }

        let complaint = self.thrown().or(check_error.map(Complaint::Check));
        let Some(harm) = story.harm() else {
            return complaint.map_or(Ok(()), |complaint| Err(self.complain(&complaint, steps)));
        };

        let story = self.readable_story(steps);
        let mut headlines = vec![story.headline(harm, lang)];
        headlines.extend(complaint.map(|complaint| complaint.sentence(lang)));
        let rests_on_read = self.quick_story(false).harm().is_none();
        let remark =
            rests_on_read.then(|| report::rests_on_read(self.driver.blind_write_option(), lang));
        Err(self.failure(FailureKind::Harm, headlines, &story, remark))
    }

    fn thrown(&self) -> Option<Complaint<'_>> {
        let Some((worker, thrown)) = &self.trial.thrown else {
            let uncaught = self.trial.uncaught.as_deref().map(Complaint::Uncaught);
            return uncaught.or(self.trial.task_panic.as_deref().map(Complaint::TaskPanicked));
        };
        let (worker, error) = (&self.plan.workers[*worker], &thrown.message);
        Some(if thrown.is_slip {
            Complaint::Slip { worker, error }
        } else {
            Complaint::Threw { worker, error }
        })
    }

    /// A verdict only needs to tell values apart, so their ids do.
    fn quick_story(&self, infers_reads: bool) -> Story {
        Story::new(self.plan, &self.trial.steps, infers_reads, &|value| value.0.to_string())
    }

    fn readable_story(&self, steps: &[Step]) -> Story {
        Story::new(self.plan, steps, true, &|value| self.driver.describe(value)).spread_out()
    }

    fn complain(&self, complaint: &Complaint<'_>, steps: &[Step]) -> Failure {
        let headlines = vec![complaint.sentence(self.plan.lang)];
        self.failure(complaint.kind(), headlines, &self.readable_story(steps), None)
    }

    fn failure(
        &self,
        kind: FailureKind,
        headlines: Vec<String>,
        story: &Story,
        remark: Option<String>,
    ) -> Failure {
        let Self { plan, trial, driver, runs, is_repeated } = *self;
        let lang = plan.lang;
        let steps = story.to_text(lang);
        let timeline = format!("{}\n{steps}", title(&headlines[0]));
        let replay = trial.decisions.schedule.to_string();

        let mut lines = headlines;
        for trouble in &trial.troubles {
            lines.push(report::trouble(trouble, plan, story.pause(), &driver.places(trouble.id)));
        }
        if trial.troubles.is_empty() {
            lines.push(report::no_trouble(lang));
        }
        if is_repeated {
            lines.push(report::passed_at_first(lang));
        }
        if !trial.steps.is_empty() {
            lines.push(format!("\n{}\n", report::shown_steps(&steps, lang)));
        }
        lines.extend(remark);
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
