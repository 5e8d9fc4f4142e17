//! The headline of a run: its outcome, and what [`Outcome`] has no variant for.

use super::{
    Impact, Outage, Outcome, Property, Starved, Verdict, Wait, deadlock, goals, missed_goal,
    outage, starved, uses_lock, worst,
};
use crate::{
    ids::Value,
    sim::{Event, EventId},
    timeline::{
        ast::{Goal, Timeline},
        grammar::Misspelling,
    },
};

/// What to tell first about a run. Beyond its [`Outcome`], it knows of goals, deadlocks, clients
/// that never get a lock, and runs that were cut short.
/// [`wording::headline`](crate::wording::headline) puts it into words.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Headline {
    /// The run's outcome, which knows nothing of goals.
    pub outcome: Outcome,
    /// The events to blame. Empty if nothing went wrong, or if it's about something that never
    /// happened, such as an answer or the end of a job.
    pub events: Vec<EventId>,
    /// The run was cut short, so something worse may follow.
    pub cut: bool,
    pub(crate) detail: Detail,
    /// A long wait for a stuck lock. It changes only the sentence, and not the kind or the impact.
    pub(crate) outage: Option<Outage>,
}

/// What a headline is about.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Detail {
    /// The outcome says it all.
    Outcome {
        uses_lock: bool,
    },
    /// A missed goal, and what its row held.
    Goal(Goal, Option<Value>),
    Deadlock(Vec<Wait>),
    Starved(Starved),
    /// An operation took effect this many times, which is more than twice.
    Repeated(usize),
    /// The run has ended well, but perhaps only because of this name.
    Misspelt(Misspelling),
}

impl Headline {
    pub(crate) fn new(
        (timeline, goals): (&Timeline, &[Goal]),
        events: &[Event],
        verdicts: &[Verdict],
        outcome: Outcome,
        cut: bool,
    ) -> Self {
        // A run that was cut short has no end at which to check `finally`.
        let mut goals = goals.iter().filter(|goal| goal.always || !cut);
        let missed = goals.find_map(|goal| Some((goal, missed_goal(goal, timeline, events)?)));
        let is_stuck = matches!(outcome, Outcome::StuckLock { .. });
        let (blamed, detail) = if let Some((goal, missed)) = missed {
            let blamed = goals::blamed(goal, missed, events);
            (blamed.as_slice().to_vec(), Detail::Goal(goal.clone(), missed.1))
        } else if is_stuck && let Some(waits) = deadlock(timeline, events) {
            (waits.iter().map(|wait| wait.event).collect(), Detail::Deadlock(waits))
        } else if is_stuck && let Some(starved) = starved(timeline, events) {
            (vec![starved.wait.event], Detail::Starved(starved))
        } else {
            let blamed = worst::blamed(outcome, events, verdicts).unwrap_or_default();
            let detail = match times_applied(outcome, blamed, verdicts) {
                0..=2 => Detail::Outcome { uses_lock: uses_lock(events) },
                times => Detail::Repeated(times),
            };
            (blamed.to_vec(), detail)
        };

        // Harm and deadlocks matter more than a wait that has ended.
        let is_worse = outcome.impact() == Impact::Harm
            || matches!(detail, Detail::Goal(..) | Detail::Deadlock(_));
        let outage = if is_worse { None } else { outage::longest(timeline, events) };
        Self { outcome, events: blamed, cut, detail, outage }
    }

    /// Withholds a good ending, since a misspelt name tells another story than the author meant.
    pub(crate) fn despite(self, misspelling: Option<&Misspelling>) -> Self {
        match (self.impact(), misspelling) {
            (Impact::Fine | Impact::Blocked, Some(name)) => Self {
                detail: Detail::Misspelt(name.clone()),
                events: Vec::new(),
                outage: None,
                ..self
            },
            _ => self,
        }
    }

    /// Whether its sentence tells of a lock that was stuck for more than a minute, and then recovered.
    #[must_use]
    pub fn has_outage(&self) -> bool {
        self.outage.is_some()
    }

    /// How bad it is.
    #[must_use]
    pub fn impact(&self) -> Impact {
        match self.detail {
            Detail::Goal(..) => Impact::Harm,
            Detail::Misspelt(_) => Impact::Nothing,
            Detail::Outcome { .. }
            | Detail::Deadlock(_)
            | Detail::Starved(_)
            | Detail::Repeated(_) => self.outcome.impact(),
        }
    }

    /// Its kind as a word, as in JSON: `goal-missed`, `deadlock`, `starved`, `cut-short`, `misspelt-name`, or what
    /// [`Outcome::as_text`] says. Later releases may add words.
    #[must_use]
    pub fn as_text(&self) -> &'static str {
        match self.detail {
            Detail::Goal(..) => "goal-missed",
            Detail::Deadlock(_) => "deadlock",
            Detail::Misspelt(_) => "misspelt-name",
            Detail::Starved(Starved { stuck: None, .. }) => "starved",
            Detail::Outcome { .. } if self.outcome == Outcome::CUT_SHORT => "cut-short",
            Detail::Outcome { .. } | Detail::Starved(_) | Detail::Repeated(_) => {
                self.outcome.as_text()
            }
        }
    }
}

/// For a doubled outcome, how many times its operation took effect. 0 for other outcomes.
fn times_applied(outcome: Outcome, blamed: &[EventId], verdicts: &[Verdict]) -> usize {
    let (Outcome::Doubled { .. }, Some(&first)) = (outcome, blamed.first()) else { return 0 };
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
