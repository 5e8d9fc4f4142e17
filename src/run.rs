//! Runs a timeline: simulates it, judges the events and checks the expectations.

use crate::{
    sim::{self, Event, EventId, JobSpan, LeaseSpan, MessageSpan, Moment, PauseSpan, Spans, Trace},
    time::Ms,
    timeline::{ast::Timeline, grammar::Parsed},
    verdict::{self, Checked, Headline, MissedGoal, Outcome, Verdict},
};

/// Everything that one run produced. It depends on the [`Timeline`] alone.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Run {
    /// The events, in order.
    pub events: Vec<Event>,
    /// Each lease, with its true end and the end its holder believed in.
    #[doc(hidden)]
    pub leases: Vec<LeaseSpan>,
    /// Each pause.
    #[doc(hidden)]
    pub pauses: Vec<PauseSpan>,
    /// Each job.
    #[doc(hidden)]
    pub jobs: Vec<JobSpan>,
    /// Each request in flight to a store.
    #[doc(hidden)]
    pub messages: Vec<MessageSpan>,
    /// When each statement started, indexed like [`Timeline::lines`]. For a line that waits, when
    /// the wait ended.
    #[doc(hidden)]
    pub starts: Vec<Ms>,
    /// Each expectation, in the order of the text, and whether it was met.
    pub expectations: Vec<Checked>,
    /// The verdict on each property.
    pub verdicts: Vec<Verdict>,
    /// The goals that it misses, in the order of the text.
    #[doc(hidden)]
    #[cfg_attr(feature = "serde", serde(skip))]
    pub missed_goals: Vec<MissedGoal>,
    /// The worst thing that happened.
    pub outcome: Outcome,
    /// End of the diagram: the last moment at which something happens or ends.
    #[doc(hidden)]
    pub end: Ms,
    /// The run was cut short, because it had too many events.
    pub cut: bool,
}

impl Run {
    /// Whether the run reached its end, and met every expectation and every goal. A counterexample expects the value
    /// that misses its goal, so only its expectations count.
    ///
    /// Lines that couldn't be parsed aren't part of a run. [`check`](crate::check) reports those, too.
    #[must_use]
    pub fn all_passed(&self) -> bool {
        let is_counterexample = self.missed_goals.iter().any(|missed| missed.is_expected);
        let meets_goals = self.missed_goals.is_empty() || is_counterexample;
        !self.cut && self.unmet_expectations().next().is_none() && meets_goals
    }

    /// The expectations that it doesn't meet, in the order of the text.
    #[doc(hidden)]
    pub fn unmet_expectations(&self) -> impl Iterator<Item = &Checked> {
        self.expectations.iter().filter(|expectation| !expectation.passed)
    }

    /// The state of the whole system at `at`, after every event of that moment.
    #[doc(hidden)]
    #[must_use]
    pub fn moment(&self, at: Ms) -> Moment {
        Moment::at(&self.events, at)
    }

    /// The event with this id.
    #[must_use]
    pub fn event(&self, id: EventId) -> Option<&Event> {
        self.events.get(id.index())
    }
}

impl Headline {
    /// The headline of this text's run.
    #[must_use]
    pub fn of(parsed: &Parsed, run: &Run) -> Self {
        let Run { events, verdicts, missed_goals, outcome, cut, .. } = run;
        Self::new(&parsed.timeline, events, verdicts, missed_goals, *outcome, *cut)
    }
}

/// Runs a timeline to its end.
#[must_use]
pub fn run(timeline: &Timeline) -> Run {
    judged(timeline, sim::simulate(timeline), verdict::check_expectations)
}

/// The same, for callers that don't look at [`Run::expectations`]: that list stays empty.
#[must_use]
pub fn without_expectations(timeline: &Timeline) -> Run {
    of_trace(timeline, sim::simulate(timeline))
}

/// The run of a timeline that has already been simulated, without its expectations.
pub(crate) fn of_trace(timeline: &Timeline, trace: Trace) -> Run {
    judged(timeline, trace, |_, _, _| Vec::new())
}

fn judged(
    timeline: &Timeline,
    trace: Trace,
    check: fn(&Timeline, &Trace, &[Verdict]) -> Vec<Checked>,
) -> Run {
    let verdicts = verdict::judge(timeline, &trace.events);
    let spans = Spans::of(&trace.events);
    let missed_goals = verdict::missed_goals(timeline, &trace.events, trace.cut);
    let outcome = Outcome::of(timeline, &trace, &spans, &verdicts, &missed_goals);
    let expectations = check(timeline, &trace, &verdicts);
    Run {
        end: spans.end,
        leases: spans.leases,
        pauses: spans.pauses,
        jobs: spans.jobs,
        messages: spans.messages,
        starts: trace.starts,
        expectations,
        verdicts,
        missed_goals,
        outcome,
        cut: trace.cut,
        events: trace.events,
    }
}
