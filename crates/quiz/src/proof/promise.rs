//! Judges one run, such as a picture's, by what a proof denies: a property, or goals.

use super::claim::{Proof, has_goals, with_goals_of};
use fencelab::{timeline::parse, verdict::Impact};

/// What a claim or a fix promises about a picture.
pub struct Promise<'a> {
    /// The proof, if it has goals.
    goals: Option<&'a str>,
    property: Option<&'a str>,
}

impl<'a> Promise<'a> {
    /// The goals and the property of this proof.
    #[must_use]
    pub fn of(proof: &'a Proof) -> Self {
        let has_goals = !proof.is_sql && has_goals(&proof.text);
        Self { goals: has_goals.then_some(&proof.text), property: proof.property.as_deref() }
    }

    /// Whether the timeline has the stores and rows that the goals are about.
    #[must_use]
    pub fn applies_to(&self, timeline: &str) -> bool {
        parse(&self.with_goals(timeline)).is_readable()
    }

    /// Whether the timeline's own run misses a goal, or has the harm. Without either, any harm counts.
    #[must_use]
    pub fn is_broken_by(&self, timeline: &str) -> bool {
        let timeline = parse(&self.with_goals(timeline)).timeline;
        let run = fencelab::run(&timeline);
        let has_harm = match self.property {
            Some(name) => {
                let mut violated = run.verdicts.iter().filter(|verdict| !verdict.holds());
                run.outcome.as_text() == name
                    || violated.any(|verdict| verdict.property.as_text() == name)
            }
            None => timeline.goals.is_empty() && run.outcome.impact() == Impact::Harm,
        };
        has_harm || !run.missed_goals.is_empty()
    }

    fn with_goals(&self, timeline: &str) -> String {
        self.goals.map_or_else(|| timeline.to_owned(), |proof| with_goals_of(proof, timeline))
    }
}
