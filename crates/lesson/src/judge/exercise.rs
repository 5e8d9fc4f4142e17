//! A start with its list of rules.

use super::{
    grade::{Grade, Reason},
    rule::{Rule, excused, judge},
    rules,
    start::{ANSWER_STATES_MAX, Start},
};
use fencelab::program::Document;

/// A timeline or a program that students change until it meets its goals.
pub struct Exercise {
    /// What the author has given.
    pub start: Start,
    /// One of the lists in [`rules`].
    pub rules: Vec<Rule>,
}

impl Exercise {
    /// An instructor's file, whose kind and goals say what students do.
    #[must_use]
    pub fn of_file(start: Start) -> Self {
        let rules = match &start.document {
            Document::Program(_) => rules::PROGRAM,
            Document::Timeline(parsed, _) if parsed.timeline.lines.is_empty() => rules::TASK,
            Document::Timeline(..) if start.is_to_break() => rules::BREAK,
            Document::Timeline(..) => rules::REPAIR,
        };
        Self { start, rules: rules.to_vec() }
    }

    /// A task on the machines. `board` has their settings, and `goal` is `expect` lines.
    #[must_use]
    pub fn task(board: &str, goal: &str, solution: Option<&str>) -> Self {
        let solutions = solution.into_iter().map(Document::of_timeline).collect();
        let start = Start { solutions, ..Start::with_goal(board, goal, ANSWER_STATES_MAX) };
        Self { start, rules: rules::TASK.to_vec() }
    }

    /// Grades an answer.
    #[must_use]
    pub fn grade(&self, answer: &Document) -> Grade {
        judge(&self.start, answer, &self.rules)
    }

    /// What the solutions do that would otherwise be against the rules.
    #[must_use]
    pub fn excused(&self) -> Vec<Reason> {
        excused(&self.start, &self.rules)
    }
}
