//! Runs a timeline: simulates it, judges the events and checks the expectations.

use crate::{
    sim::{self, Event, EventId, JobSpan, LeaseSpan, MessageSpan, Moment, PauseSpan, Spans, Trace},
    time::Ms,
    timeline::{
        ast::{Goal, Timeline},
        grammar::Parsed,
    },
    verdict::{self, Checked, Headline, Outcome, Verdict},
};

/// Everything that one run produced. It depends on the [`Timeline`] alone.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Run {
    /// The events, in order.
    pub events: Vec<Event>,
    /// Each lease, with its true end and the end its holder believed in.
    pub leases: Vec<LeaseSpan>,
    /// Each pause.
    pub pauses: Vec<PauseSpan>,
    /// Each job.
    pub jobs: Vec<JobSpan>,
    /// Each request in flight to a store.
    pub messages: Vec<MessageSpan>,
    /// When each statement started, indexed like [`Timeline::lines`]. For a line that waits, when
    /// the wait ended.
    pub starts: Vec<Ms>,
    /// Each expectation, in the order of the text, and whether it was met.
    pub expectations: Vec<Checked>,
    /// The verdict on each property.
    pub verdicts: Vec<Verdict>,
    /// The overall outcome. [`Headline::of`] says more, and checks the goals of the text.
    pub outcome: Outcome,
    /// End of the diagram: the last moment at which something happens or ends.
    pub end: Ms,
    /// The run was cut short: at [`sim::EVENTS_MAX`] events, or at fewer if they took too much
    /// work.
    pub cut: bool,
}

impl Run {
    /// Whether every expectation was met. That says nothing about a text's goals, or about lines that couldn't be parsed:
    /// [`check`](crate::check) does.
    #[must_use]
    pub fn all_passed(&self) -> bool {
        self.expectations.iter().all(|expectation| expectation.passed)
    }

    /// The state of the whole system at `at`, after every event of that moment.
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
    /// The headline about one of the text's goals, if the run missed it.
    #[must_use]
    pub fn of_goal(parsed: &Parsed, run: &Run, goal: &Goal) -> Option<Self> {
        let text = (&parsed.timeline, std::slice::from_ref(goal));
        let headline = Self::new(text, &run.events, &run.verdicts, run.outcome, run.cut);
        (headline.as_text() == "goal-missed").then_some(headline)
    }

    /// The headline of this text's run.
    #[must_use]
    pub fn of(parsed: &Parsed, run: &Run) -> Self {
        let text = (&parsed.timeline, parsed.goals());
        let headline = Self::new(text, &run.events, &run.verdicts, run.outcome, run.cut);
        headline.despite(parsed.misspelling.as_ref())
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
    let outcome = Outcome::of(timeline, &trace.events, &spans, &verdicts);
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
        outcome: if trace.cut { outcome.cut_short() } else { outcome },
        cut: trace.cut,
        events: trace.events,
    }
}
