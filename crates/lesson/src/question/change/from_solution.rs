//! Makes a whole exercise of a start, a goal and a solution: its kind and its controls.

use super::{
    exercise::{Change, ChangeKind},
    plan::{derived, is_retimed, with_axis},
};
use crate::{
    judge::{ANSWER_STATES_MAX, Grade, Reason, Start},
    timeline::{
        expect::holds,
        lines::{Bare, differing, lines},
    },
};
use fencelab::{
    program::Document,
    timeline::{
        ast::{Action, FinalClaim, Statement},
        parse,
    },
};

/// What's wrong with the exercise that two timelines and a goal make.
pub enum SolutionFlaw {
    /// The start meets the goal.
    ThereAlready,
    /// The solution fails for this reason.
    Fails(Reason),
    /// Not every order of the solution could be tried.
    TooLarge,
}

impl Change {
    /// The exercise in which `start` has to be changed until it meets `goal`, which is `expect` lines. It has a flaw unless
    /// the start misses the goal, and the solution would count as right.
    #[must_use]
    pub fn from_solution(start: &str, goal: &str, solution: &str) -> (Self, Option<SolutionFlaw>) {
        let goals = Start::with_goal(start, goal, ANSWER_STATES_MAX);
        let says_holds = goals.expectations().any(|claim| matches!(claim, FinalClaim::Holds(_)));
        let kind = if goals.is_to_break() {
            ChangeKind::Break
        } else if !says_holds && is_retimed(start, solution) {
            ChangeKind::Place
        } else {
            ChangeKind::Fix
        };
        let change = Self {
            kind,
            timeline: start.to_owned(),
            goal: goal.to_owned(),
            solution: solution.to_owned(),
            keep: unchanged_lines(start, solution, &goals),
            is_keep_derived: true,
            controls: with_axis(derived(start, goal, solution)),
            ..Self::default()
        };
        let flaw = change.solution_flaw();
        (change, flaw)
    }

    /// Like [`Self::from_solution`], for a task on the three machines. Those are its only controls.
    #[must_use]
    pub fn task(start: &str, goal: &str, solution: &str) -> (Self, Option<SolutionFlaw>) {
        let is_to_break = Start::with_goal(start, goal, ANSWER_STATES_MAX).is_to_break();
        let change = Self {
            kind: if is_to_break { ChangeKind::Break } else { ChangeKind::Fix },
            timeline: start.to_owned(),
            goal: goal.to_owned(),
            solution: solution.to_owned(),
            has_machines: true,
            ..Self::default()
        };
        let flaw = change.solution_flaw();
        (change, flaw)
    }

    /// Whether the goal is about every order, and not only about one run.
    #[must_use]
    pub fn is_about_every_order(&self) -> bool {
        !Start::with_goal(&self.timeline, &self.goal, ANSWER_STATES_MAX).ruled_out().is_empty()
    }

    fn solution_flaw(&self) -> Option<SolutionFlaw> {
        if holds(&self.timeline, &self.goal) == Ok(true) {
            return Some(SolutionFlaw::ThereAlready);
        }
        let exercise = self.exercise(false, ANSWER_STATES_MAX);
        match exercise.grade(&Document::of_timeline(&self.solution)) {
            Grade::Undecided(_) => Some(SolutionFlaw::TooLarge),
            Grade::Fail(reasons) => reasons.into_iter().next().map(SolutionFlaw::Fails),
            // A store that rejects every write loses none.
            Grade::Pass(_) => {
                let is_idle = self.is_about_every_order()
                    && exercise.excused().contains(&Reason::NoWriteAccepted);
                is_idle.then_some(SolutionFlaw::Fails(Reason::NoWriteAccepted))
            }
        }
    }
}

/// Of the lines that the solution leaves alone, those that the exercise is about: the design to break, the accident to
/// survive, or else all.
fn unchanged_lines(start: &str, solution: &str, goals: &Start) -> Vec<String> {
    let steps = parse(start).timeline.lines;
    let is_subject = |line: &Bare| match steps.iter().find(|step| step.number == line.number) {
        step if goals.is_to_break() => step.is_none(),
        _ if goals.ruled_out().is_empty() => true,
        Some(step) => !matches!(
            step.statement,
            Statement::Do(
                _,
                Action::Write(_)
                    | Action::CheckThenWrite(_)
                    | Action::RenewThenWrite(_)
                    | Action::Read { .. }
            )
        ),
        None => false,
    };
    let [changed, _] = differing(start, solution);
    let kept = lines(start).into_iter().filter(is_subject).map(|line| line.text);
    kept.filter(|text| !changed.iter().any(|line| line.begins(text))).collect()
}
