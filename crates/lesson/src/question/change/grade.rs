//! Hands a changed timeline to the judge, for the page and for the command.

use super::exercise::{Change, ChangeKind};
use crate::{
    judge::{ANSWER_STATES_MAX, Exercise, Grade, Reason, Rule, Start, rules},
    question::goal::{Goal, goals},
    timeline::{
        expect::holds,
        lines::{lines, lines_changed},
    },
};
use fencelab::{explore::STATES_MAX, program::Document, wording::Lang};

impl<Text> Change<Text> {
    /// Grades a changed timeline.
    #[must_use]
    pub fn grade(&self, text: &str) -> Grade {
        let is_offered = self.controls.find(text).is_some();
        // The build has tried every order of the author's own texts, however many those are.
        let is_authors = is_offered || lines_changed(&self.solution, text) == 0;
        let states_max = if is_authors { STATES_MAX } else { ANSWER_STATES_MAX };
        self.exercise(is_offered, states_max).grade(&Document::parse(text))
    }

    /// What the solution does that would otherwise be against the rules. Students may do the same.
    #[must_use]
    pub fn excused(&self) -> Vec<Reason> {
        self.exercise(false, ANSWER_STATES_MAX).excused()
    }

    pub(super) fn exercise(&self, is_offered: bool, states_max: u32) -> Exercise {
        let mut start = Start::with_goal(&self.timeline, &self.goal, states_max);
        start.solutions.push(Document::of_timeline(&self.solution));
        let list = match self.kind {
            _ if self.has_machines => rules::TASK,
            _ if self.controls.closed && !is_offered => rules::NOT_OFFERED,
            _ if start.is_to_break() => rules::BREAK,
            ChangeKind::Break => rules::BREAK,
            ChangeKind::Fix => rules::REPAIR,
            ChangeKind::Place => rules::PLACE,
        };
        let mut rules = list.to_vec();
        if is_offered {
            rules.retain(|rule| !matches!(rule, Rule::Typed(_)));
        } else if !self.is_keep_derived {
            start.keep.clone_from(&self.keep);
        }
        Exercise { start, rules }
    }

    /// Whether no more lines were changed than in the solution.
    #[must_use]
    pub fn is_smallest(&self, text: &str) -> bool {
        lines_changed(&self.timeline, text) <= lines_changed(&self.timeline, &self.solution)
    }

    /// Whether a changed timeline that is stored as the answer solved the exercise. It isn't judged again, since the
    /// rules get stricter. An exercise that was given up is stored as a text that misses the goal.
    #[must_use]
    pub fn was_right(&self, text: &str) -> bool {
        let own = lines(text);
        let mut kept = lines(&self.timeline);
        kept.retain(|line| self.keep.iter().any(|words| line.begins(words)));
        let is_kept = kept.iter().all(|line| own.iter().any(|other| other.meaning == line.meaning));
        holds(text, &self.goal) == Ok(true) && (is_kept || self.controls.find(text).is_some())
    }
}

impl Change<String> {
    /// Each goal in words, and whether the run of this text meets it.
    #[must_use]
    pub fn goals(&self, text: &str, lang: Lang) -> Vec<Goal> {
        goals(text, &self.timeline, &self.goal, &self.names, lang)
    }
}
