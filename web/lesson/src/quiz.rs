//! Quiz data: questions about timelines, with answers that can be checked by running them.

use super::{controls::Controls, words::Words};

/// A group of questions.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Quiz {
    /// Its id within the lesson.
    pub id: String,
    /// The questions.
    pub items: Vec<Item>,
}

/// One question.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Item {
    /// Its id. Answers are stored under it.
    pub id: String,
    /// The id of the misconception that it tests.
    pub misconception: String,
    /// The question.
    pub stem: Words,
    /// The timeline in question, without `expect` lines that would give the answer away. If steps
    /// have to be put in order, the lines above them.
    pub timeline: String,
    /// Names in the timeline, and what they are called in its picture and its facts.
    pub names: Vec<(String, Words)>,
    /// Whether the facts that decide the answer are listed below the question. Otherwise it has to tell them itself.
    pub lists_facts: bool,
    /// What the learner does.
    pub task: Task,
    /// Why the right answer is right.
    pub explain: Words,
}

/// What a learner does with a question.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Task {
    /// Chooses an answer.
    Choose(ChooseKind, Vec<Choice>),
    /// Changes the timeline until it shows what is asked for.
    Change(ChangeKind, Change),
    /// Puts steps in order.
    Order(Order),
}

/// The kinds of questions with answers to choose from.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ChooseKind {
    /// An answer to a question in words.
    Answer,
    /// What happens in a picture.
    Happened,
    /// Which of several timelines meets the goal.
    Schedule,
    /// What will happen: asked before a timeline is shown, and answered by its run.
    Predict,
}

/// What the changed timeline has to show.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ChangeKind {
    /// Something goes wrong.
    Break,
    /// Nothing goes wrong.
    Fix,
    /// What one statement does when it's moved to another time.
    Place,
}

/// The claim of the right answer to a question without a timeline. The other answers have none.
pub const MARKED_RIGHT: &str = "right";

/// One answer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Choice {
    /// Its id within the question.
    pub id: String,
    /// Its text.
    pub text: Words,
    /// The timeline that it proposes, if it isn't about the question's.
    pub timeline: Option<String>,
    /// The answer as `expect` lines about its timeline. The right answer is the one whose claim is
    /// true in the run: it isn't marked anywhere.
    pub claim: String,
    /// The feedback for a learner who chose it.
    pub feedback: Words,
    /// For a wrong answer, a timeline on which its claim fails.
    pub refute: Option<String>,
}

/// A timeline to change until it meets a goal.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Change {
    /// What it has to show, as `expect` lines.
    pub goal: String,
    /// The first words of each line that has to stay unchanged.
    pub keep: Vec<String>,
    /// One timeline that meets the goal, with as few changes as possible.
    pub solution: String,
    /// A note on the smallest change.
    pub smallest: Words,
    /// What the reader can drag and choose.
    pub controls: Controls<Words>,
}

/// Steps to put in order. Any order that meets the goal counts.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Order {
    /// What the run has to show, as `expect` lines.
    pub goal: String,
    /// The steps, in an order that doesn't meet the goal.
    pub steps: Vec<Step>,
    /// What to think about after a wrong order. It may be empty.
    pub hint: Words,
}

/// One step.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Step {
    /// Its id within the question.
    pub id: String,
    /// The step as a line of the timeline.
    pub line: String,
    /// The step in words.
    pub text: Words,
}
