//! How far a reader has come with the tasks. Only the current one can be ticked.

use fencelab::{ids::StoreId, program::Document, store::Policy, timeline::parse};
use fencelab_diagram::{controls::Task, story::policy};
use fencelab_lesson::{
    holds,
    judge::{Exercise, Grade, Reason},
};
use std::rc::Rc;

#[derive(Clone, Default)]
pub(super) struct Progress {
    /// The number of ticked tasks.
    pub done: usize,
    /// Whether the last change has ticked one.
    pub has_just_ticked: bool,
    /// What keeps the current task from being ticked, apart from its goal.
    pub obstacle: Option<Obstacle>,
    /// What judges the current task.
    exercise: Option<Rc<Exercise>>,
    /// Whether the story has met the goal ever since the task began. Any stray tap would tick it.
    is_met_already: bool,
}

#[derive(Clone, PartialEq, Debug)]
pub(super) enum Obstacle {
    /// The task needs a store to have this rule.
    NeedsRule(StoreId, Policy),
    /// The story met the goal before it was asked to.
    MetAlready,
    /// The story meets the goal in a way that doesn't count.
    Refused(Grade),
}

impl Progress {
    /// Begins the task after the `done` ones, while the machines have this text.
    pub fn begin(tasks: &[Task], done: usize, text: &str) -> Self {
        let task = tasks.get(done);
        let mut progress = Self {
            done,
            exercise: task.map(|task| Rc::new(task.exercise(text))),
            is_met_already: true,
            ..Self::default()
        };
        progress.follow(tasks, text, false);
        progress.has_just_ticked = done > 0;
        progress
    }

    /// Judges the machines' new text. Taking steps back is no `attempt`, and ticks nothing.
    pub fn follow(&mut self, tasks: &[Task], text: &str, is_attempt: bool) {
        self.has_just_ticked = false;
        let Some((task, exercise)) = tasks.get(self.done).zip(self.exercise.clone()) else {
            return;
        };
        let is_met = holds(text, &task.goal) == Ok(true);
        self.is_met_already &= is_met;

        let answer = Document::parse(text);
        let grade = exercise.grade(&answer);
        self.obstacle = if let Some((store, rule)) = needed_rule(&exercise, &answer, &grade) {
            Some(Obstacle::NeedsRule(store, rule))
        } else if !grade.is_pass() {
            is_met.then_some(Obstacle::Refused(grade))
        } else if self.is_met_already || !is_attempt {
            self.is_met_already = true;
            Some(Obstacle::MetAlready)
        } else {
            *self = Self::begin(tasks, self.done + 1, text);
            return;
        };
    }
}

/// The store whose rule is why the answer fails, and the rule that the task has for it.
fn needed_rule(exercise: &Exercise, answer: &Document, grade: &Grade) -> Option<(StoreId, Policy)> {
    let Reason::LineChanged(line) = grade.reason()? else { return None };
    let declared = parse(line).timeline;
    let start = &exercise.start.document.parsed().timeline;
    let mut stores = (0..).map(StoreId).zip(&start.cast.stores);
    let (store, _) = stores.find(|(_, name)| declared.cast.stores.contains(name))?;
    let rule = policy(start, store);
    (policy(&answer.parsed().timeline, store) != rule).then_some((store, rule))
}
