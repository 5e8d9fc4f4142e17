//! The headline of a run: its outcome, with the details that a sentence about it needs.

use super::{
    Impact, MissedGoal, Outage, Outcome, Property, Starved, Verdict, Wait, deadlock, outage,
    starved, uses_lock, worst,
};
use crate::{
    sim::{Event, EventId},
    timeline::ast::{Misspelling, NoEffect, Timeline},
};

/// A run's [`Outcome`] in detail, for [`wording::headline`](crate::wording::headline).
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Headline {
    /// The run's outcome.
    pub outcome: Outcome,
    /// The events to blame. Empty if nothing went wrong, or if it's about something that never
    /// happened, such as an answer or the end of a job.
    pub events: Vec<EventId>,
    /// The run was cut short, so something worse may follow.
    pub cut: bool,
    pub(crate) detail: Option<Detail>,
    pub(crate) uses_lock: bool,
    /// A long wait for a stuck lock, which is told before the outcome.
    pub(crate) outage: Option<Outage>,
}

/// What a sentence can say beyond the outcome's own fields.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Detail {
    Goal(MissedGoal),
    Deadlock(Vec<Wait>),
    Starved(Starved),
    /// An operation took effect this many times, which is more than twice.
    Repeated(usize),
    Misspelt(Misspelling),
    NoEffect(NoEffect),
}

impl Headline {
    pub(crate) fn new(
        timeline: &Timeline,
        events: &[Event],
        verdicts: &[Verdict],
        missed_goals: &[MissedGoal],
        outcome: Outcome,
        cut: bool,
    ) -> Self {
        let blamed = worst::blamed(outcome, events, verdicts).unwrap_or_default();
        let detail = match outcome {
            Outcome::GoalMissed { .. } => missed_goals.first().cloned().map(Detail::Goal),
            Outcome::Deadlock { .. } => deadlock(timeline, events).map(Detail::Deadlock),
            Outcome::Starved { .. } | Outcome::StuckLock { .. } => {
                starved(timeline, events).map(Detail::Starved)
            }
            Outcome::Doubled { .. } => {
                let times = times_applied(blamed, verdicts);
                (times > 2).then_some(Detail::Repeated(times))
            }
            Outcome::MisspeltName => timeline.misspelling.clone().map(Detail::Misspelt),
            Outcome::NoEffect => {
                worst::doubtful_line(timeline, events).cloned().map(Detail::NoEffect)
            }
            _ => None,
        };
        let blamed = match &detail {
            Some(Detail::Goal(missed)) => missed.event.into_iter().collect(),
            Some(Detail::Deadlock(waits)) => waits.iter().map(|wait| wait.event).collect(),
            Some(Detail::Starved(starved)) => vec![starved.wait.event],
            Some(Detail::Repeated(_) | Detail::Misspelt(_) | Detail::NoEffect(_)) | None => {
                blamed.to_vec()
            }
        };

        // These matter more than a wait that has ended.
        let outranks_outage = outcome.impact() == Impact::Harm
            || matches!(
                outcome,
                Outcome::Deadlock { .. } | Outcome::MisspeltName | Outcome::NoEffect
            );
        let outage = if outranks_outage { None } else { outage::longest(timeline, events) };
        Self { outcome, events: blamed, cut, detail, uses_lock: uses_lock(events), outage }
    }

    /// Whether its sentence tells of a lock that was stuck for more than a minute, and then recovered.
    #[doc(hidden)]
    #[must_use]
    pub fn has_outage(&self) -> bool {
        self.outage.is_some()
    }

    /// How bad its outcome is.
    #[must_use]
    pub fn impact(&self) -> Impact {
        self.outcome.impact()
    }

    /// The kind of its outcome as a word, as in JSON.
    #[must_use]
    pub fn as_text(&self) -> &'static str {
        self.outcome.as_text()
    }
}

/// How many times the operation of these events took effect.
fn times_applied(blamed: &[EventId], verdicts: &[Verdict]) -> usize {
    let Some(&first) = blamed.first() else { return 0 };
    let doubled = verdicts.iter().filter(|verdict| verdict.property == Property::EffectDoubled);
    // Violations are in order of time, so this list stays sorted.
    let mut applied = vec![first];
    for violation in doubled.flat_map(|verdict| &verdict.violations) {
        if let [earlier, .., again] = violation.events[..]
            && applied.binary_search(&earlier).is_ok()
        {
            applied.push(again);
        }
    }
    applied.len()
}
