//! Quiz data: questions about timelines, with answers that can be checked by running them.

use super::{controls::Controls, text::Colours, text::Words};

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
    /// Whether its picture waits for the answer, because it would tell.
    pub hides_picture: bool,
    /// Whether the review has stopped asking it. Embeds and started attempts still do.
    pub is_retired: bool,
    /// The colleague's claim that the answers judge, if it's that kind of question.
    pub claim: Option<Claim>,
    /// What the learner does.
    pub task: Task,
    /// Why the right answer is right.
    pub explain: Words,
}

impl Item {
    /// A question without texts or a timeline, and with the usual settings.
    #[must_use]
    pub fn new(id: String, task: Task) -> Self {
        Self {
            id,
            misconception: String::new(),
            stem: Words::default(),
            timeline: String::new(),
            names: Vec::new(),
            lists_facts: true,
            hides_picture: false,
            is_retired: false,
            claim: None,
            task,
            explain: Words::default(),
        }
    }

    /// The answers to choose from. An exercise has none.
    #[must_use]
    pub fn choices(&self) -> &[Choice] {
        match &self.task {
            Task::Choose(_, choices) => choices,
            Task::Change(..) | Task::Order(_) => &[],
        }
    }

    /// The figures that it and its answers name.
    pub fn figures(&self) -> impl Iterator<Item = &String> {
        let of_claim = self.claim.iter().flat_map(|claim| &claim.figure);
        self.choices().iter().flat_map(|choice| &choice.figure).chain(of_claim)
    }

    /// Whether one of its answers states this belief.
    #[must_use]
    pub fn offers(&self, belief: &str) -> bool {
        self.choices().iter().any(|choice| choice.belief.as_deref() == Some(belief))
    }
}

/// What a colleague says about some code: that a harm never happens.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Claim {
    /// The colleague's words.
    pub says: Words,
    /// The listing. It may be empty.
    pub code: Words,
    /// The colours of the listing, in both languages.
    pub colours: Colours,
    /// Whether the listing is anything but the SQL that ran.
    pub is_pseudocode: bool,
    /// The figure that follows the right answer, as `PAGE/NAME`.
    pub figure: Option<String>,
    /// What decides whether the colleague is right.
    pub proof: Proof,
}

/// A text that the build tries in every order.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Proof {
    /// The file, as the author named it.
    pub file: String,
    /// A timeline, a program or an SQL script.
    pub text: String,
    /// Whether it's an SQL script.
    pub is_sql: bool,
    /// The harm that the claim denies. Without one, the text's goals or the script's verdict decide.
    pub property: Option<String>,
    /// Whether no pause outlasts a lease.
    pub short_pauses: bool,
    /// One of these may happen, once.
    pub faults: Vec<String>,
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
#[derive(Clone, PartialEq, Eq, Debug, Default)]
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
    /// For a wrong answer, the id of the belief that it states.
    pub belief: Option<String>,
    /// The figure that follows it, as `PAGE/NAME`.
    pub figure: Option<String>,
    /// In a colleague's claim, whether it says that the colleague is right.
    pub agrees: Option<bool>,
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
