//! What an author has given: a text with its goals, and what else answers are measured against.

use crate::text::Words;
use fencelab::{
    explore::{
        Explorer, Options,
        game::{Stake, Terms},
    },
    program::Document,
    timeline::{
        Parsed,
        ast::{FinalClaim, Property},
        parse, with_plain_line_ends,
    },
};
use std::collections::BTreeSet;

/// The states of one answer. A page searches between two key presses, and `grade` once for each student.
pub const ANSWER_STATES_MAX: u32 = 100_000;

/// The start of an exercise.
pub struct Start {
    /// A readable timeline or program, with the goals.
    pub document: Document,
    /// Tries the other orders.
    pub explorer: Explorer,
    /// The first words of lines that have to stay.
    pub keep: Vec<String>,
    /// The author's own answers.
    pub solutions: Vec<Document>,
    /// What mustn't go wrong, which decides whether writes need the lock. `None` for any harm.
    pub stake: Option<Stake>,
    /// For a level's program. It decides in place of the explorer.
    pub level: Option<LevelGoal>,
}

/// What a level asks of its program.
pub struct LevelGoal {
    /// What's at stake, and what may go wrong.
    pub terms: Terms,
    /// The `expect` lines for a run of the workers in turn.
    pub result: String,
    /// What's at stake, as a sentence.
    pub must: Words,
    /// What the level assumes.
    pub condition: Words,
}

impl Start {
    /// A text with its own goals, without solutions.
    #[must_use]
    pub fn new(document: Document, short_pauses: bool, states_max: u32) -> Self {
        let has_goals = document.is_program() && !document.parsed().timeline.goals.is_empty();
        let stake = has_goals.then_some(Stake::Goals);
        let explorer = Explorer::new(Options { short_pauses, states_max, ..Options::default() });
        Self { document, explorer, keep: Vec::new(), solutions: Vec::new(), stake, level: None }
    }

    /// A timeline with `goal` in place of its own `expect` lines, which describe its run.
    #[must_use]
    pub fn with_goal(timeline: &str, goal: &str, states_max: u32) -> Self {
        let parsed = parse(timeline);
        let kept = lines_at(&parsed, parsed.timeline.goal_and_allow_lines());
        let text = with_goals(&parsed, &format!("{kept}\n{goal}"));
        Self::new(Document::of_timeline(&text), false, states_max)
    }

    /// What its `expect` lines say.
    pub fn expectations(&self) -> impl Iterator<Item = FinalClaim> {
        self.document.parsed().timeline.expects.iter().map(|expect| expect.kind)
    }

    /// Whether students have to make something go wrong.
    #[must_use]
    pub fn is_to_break(&self) -> bool {
        self.expectations()
            .any(|goal| matches!(goal, FinalClaim::Violated(_) | FinalClaim::ViolatedAt(..)))
    }

    /// What its goals rule out in every order. No store knows who holds the lock, so goals about that are about one run.
    #[must_use]
    pub fn ruled_out(&self) -> Vec<Property> {
        let properties = self.expectations().filter_map(|goal| match goal {
            FinalClaim::Holds(Property::NonHolderWriteAccepted | Property::TwoBelieveTheyHold) => {
                None
            }
            FinalClaim::Holds(property) => Some(property),
            _ => None,
        });
        properties.collect()
    }

    /// Its `always`, `finally`, `allow` and `expect` lines.
    pub(super) fn goals(&self) -> String {
        lines_at(self.document.parsed(), goal_lines(self.document.parsed()))
    }
}

/// A text with these lines in place of its `always`, `finally`, `allow` and `expect` lines. The others keep their numbers.
pub fn with_goals(parsed: &Parsed, goals: &str) -> String {
    let own = goal_lines(parsed);
    let text = with_plain_line_ends(parsed.text());
    let lines = (0..).zip(text.split('\n'));
    let kept = lines.map(|(number, line)| if own.contains(&number) { "" } else { line });
    Vec::from_iter(kept.chain([goals])).join("\n")
}

fn goal_lines(parsed: &Parsed) -> BTreeSet<u32> {
    let expects = parsed.timeline.expects.iter().map(|expect| expect.number);
    parsed.timeline.goal_and_allow_lines().into_iter().chain(expects).collect()
}

pub fn lines_at(parsed: &Parsed, numbers: impl IntoIterator<Item = u32>) -> String {
    let lines =
        numbers.into_iter().map(|number| parsed.whole_line(number).of(parsed.text()).trim());
    Vec::from_iter(lines).join("\n")
}
