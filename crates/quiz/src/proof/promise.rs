//! What a fix promises, in the terms of a proof: a property, or goals.

use fencelab::{
    Headline,
    program::Document,
    timeline::{parse, with_plain_line_ends},
    verdict::Impact,
};
use fencelab_lesson::{
    holds,
    question::{FixEvidence, Proof},
};

/// Whether a timeline's own run misses a goal, or has this harm. Without either, any harm counts.
pub fn is_broken(timeline: &str, property: Option<&str>) -> bool {
    let parsed = parse(timeline);
    let headline = Headline::of(&parsed, &fencelab::run(&parsed.timeline));
    if headline.as_text() == "goal-missed" {
        return true;
    }
    match property {
        Some(name) => {
            headline.as_text() == name
                || holds(timeline, &format!("expect {name} violated")) == Ok(true)
        }
        None => parsed.timeline.goals.is_empty() && headline.impact() == Impact::Harm,
    }
}

/// A timeline or a program with the goals of `source` in place of its own. Its lines keep their numbers.
pub fn with_goals_of(source: &str, text: &str) -> String {
    let [source, text] = [source, text].map(with_plain_line_ends);
    let own = goal_lines(&text);
    let kept =
        (0..).zip(text.lines()).map(|(number, line)| if own.contains(&number) { "" } else { line });

    let wanted = goal_lines(&source);
    let goals = (0..).zip(source.lines()).filter(|(number, _)| wanted.contains(number));
    kept.chain(goals.map(|(_, line)| line.trim())).flat_map(|line| [line, "\n"]).collect()
}

/// The lines with goals, from 0.
pub fn goal_lines(text: &str) -> Vec<u32> {
    Document::parse(text).parsed.timeline.goals.iter().map(|goal| goal.line).collect()
}

/// What a fix promises about a picture: the goals of its proof, or else a property.
pub struct Promise<'a> {
    with: &'a Proof,
    property: Option<&'a str>,
}

impl<'a> Promise<'a> {
    /// The promise of a fix with this evidence.
    #[must_use]
    pub fn of(evidence: &'a FixEvidence) -> Self {
        Self { with: &evidence.with, property: evidence.property.as_deref() }
    }

    /// Whether the timeline has the stores and rows that the goals are about.
    #[must_use]
    pub fn applies_to(&self, timeline: &str) -> bool {
        parse(&self.with_goals(timeline)).is_readable()
    }

    /// Whether the timeline's own run breaks it.
    #[must_use]
    pub fn is_broken_by(&self, timeline: &str) -> bool {
        is_broken(&self.with_goals(timeline), self.property)
    }

    fn with_goals(&self, timeline: &str) -> String {
        let has_goals = !self.with.is_sql && !goal_lines(&self.with.text).is_empty();
        if has_goals { with_goals_of(&self.with.text, timeline) } else { timeline.to_owned() }
    }
}
