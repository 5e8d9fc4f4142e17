//! Quizzes in one language, as a page gets them. Claims and goals are included, because the page
//! checks answers by running them.

use super::{
    controls::{Controls, Version},
    quiz::{ChangeKind, Choice, ChooseKind, Claim, Item, Quiz, Step, Task},
    text::Colours,
    text::Words,
};
use fencelab::{wording::Lang, words};
use serde::{Deserialize, Serialize};

/// A quiz in one language.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct QuizView {
    /// Its id within the lesson.
    pub id: String,
    /// The questions.
    pub items: Vec<ItemView>,
}

/// A question in one language.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct ItemView {
    /// Its id.
    pub id: String,
    /// The id of the misconception that it tests.
    pub misconception: String,
    /// What the learner does.
    pub kind: Kind,
    /// The question.
    pub stem: String,
    /// The timeline in question.
    pub timeline: String,
    /// Names in the timeline, and what they are called here.
    #[serde(default)]
    pub names: Vec<(String, String)>,
    /// For a question with choices, what its picture doesn't show.
    #[serde(default)]
    pub setting: String,
    /// The answers to choose from; empty if something has to be changed or put in order.
    pub choices: Vec<ChoiceView>,
    /// What a changed timeline or the ordered steps have to show; empty if answers are chosen.
    pub goal: String,
    /// The first words of each line that has to stay unchanged.
    pub keep: Vec<String>,
    /// One timeline that meets the goal.
    pub solution: String,
    /// A note on the smallest change.
    pub smallest: String,
    /// What the reader can drag and choose to change the timeline.
    #[serde(default, deserialize_with = "or_default")]
    pub controls: Controls<String>,
    /// The steps to put in order.
    pub steps: Vec<StepView>,
    /// What to think about after a wrong order.
    #[serde(default)]
    pub hint: String,
    /// Why the right answer is right.
    pub explain: String,
    /// Whether its picture waits for the answer.
    #[serde(default)]
    pub hides_picture: bool,
    /// Whether the review has stopped asking it.
    #[serde(default)]
    pub is_retired: bool,
    /// The colleague's claim that the answers judge.
    pub claim: Option<ClaimView>,
}

/// A colleague's claim in one language.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct ClaimView {
    /// The colleague's words.
    pub says: String,
    /// The listing. It may be empty.
    pub code: String,
    /// The colours of the listing.
    pub colours: Colours,
    /// Whether the listing is anything but the SQL that ran.
    pub is_pseudocode: bool,
    /// The figure that follows the right answer.
    pub figure: Option<String>,
}

/// A page's script passes missing controls on as `undefined`.
fn or_default<'de, D: serde::Deserializer<'de>>(from: D) -> Result<Controls<String>, D::Error> {
    let controls: Option<_> = Deserialize::deserialize(from)?;
    Ok(controls.unwrap_or_default())
}

words! {
    /// The kinds of questions, as written in lessons and in page data.
    #[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
    #[derive(Serialize, Deserialize)]
    #[serde(rename_all = "kebab-case")]
    #[expect(missing_docs, reason = "they are explained at `ChooseKind`, `ChangeKind` and `Order`")]
    pub enum Kind;

    Choice = "choice",
    Happened = "happened",
    Schedule = "schedule",
    Predict = "predict",
    Break = "break",
    Fix = "fix",
    Place = "place",
    Order = "order",
}

/// An answer in one language.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct ChoiceView {
    /// Its id.
    pub id: String,
    /// Its text.
    pub text: String,
    /// The timeline that it proposes, if it isn't about the question's.
    pub timeline: Option<String>,
    /// How that timeline differs from the others, where its picture doesn't show it.
    #[serde(default)]
    pub setting: String,
    /// The answer as `expect` lines.
    pub claim: String,
    /// The feedback for a learner who chose it.
    pub feedback: String,
    /// For a wrong answer, a timeline on which its claim fails.
    pub refute: Option<String>,
    /// For a wrong answer, the id of the belief that it states.
    pub belief: Option<String>,
    /// The figure that follows it.
    pub figure: Option<String>,
    /// In a colleague's claim, whether it says that the colleague is right.
    pub agrees: Option<bool>,
}

/// A step in one language.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct StepView {
    /// Its id.
    pub id: String,
    /// The step as a line of the timeline.
    pub line: String,
    /// The step in words.
    pub text: String,
}

impl Quiz {
    /// The quiz in one language.
    #[must_use]
    pub fn in_lang(&self, lang: Lang) -> QuizView {
        let items = self.items.iter().map(|item| item.in_lang(lang)).collect();
        QuizView { id: self.id.clone(), items }
    }
}

impl Item {
    /// The kind of question.
    #[must_use]
    pub fn kind(&self) -> Kind {
        match &self.task {
            Task::Choose(ChooseKind::Answer, _) => Kind::Choice,
            Task::Choose(ChooseKind::Happened, _) => Kind::Happened,
            Task::Choose(ChooseKind::Schedule, _) => Kind::Schedule,
            Task::Choose(ChooseKind::Predict, _) => Kind::Predict,
            Task::Change(ChangeKind::Break, _) => Kind::Break,
            Task::Change(ChangeKind::Fix, _) => Kind::Fix,
            Task::Change(ChangeKind::Place, _) => Kind::Place,
            Task::Order(_) => Kind::Order,
        }
    }

    /// The question in one language.
    #[must_use]
    pub fn in_lang(&self, lang: Lang) -> ItemView {
        let mut view = ItemView {
            id: self.id.clone(),
            misconception: self.misconception.clone(),
            kind: self.kind(),
            stem: self.stem.in_lang(lang).to_owned(),
            timeline: self.timeline.clone(),
            names: self
                .names
                .iter()
                .map(|(old, new)| (old.clone(), new.in_lang(lang).to_owned()))
                .collect(),
            setting: String::new(),
            hides_picture: self.hides_picture,
            is_retired: self.is_retired,
            claim: self.claim.as_ref().map(|claim| claim.in_lang(lang)),
            choices: Vec::new(),
            goal: String::new(),
            keep: Vec::new(),
            solution: String::new(),
            smallest: String::new(),
            controls: Controls::default(),
            steps: Vec::new(),
            hint: String::new(),
            explain: self.explain.in_lang(lang).to_owned(),
        };
        match &self.task {
            Task::Choose(_, choices) => {
                view.choices = choices.iter().map(|choice| choice.in_lang(lang)).collect();
                if self.lists_facts {
                    view.describe_setting(lang);
                }
            }
            Task::Change(_, change) => {
                view.goal.clone_from(&change.goal);
                view.controls = change.controls.in_lang(lang);
                view.keep.clone_from(&change.keep);
                view.solution.clone_from(&change.solution);
                change.smallest.in_lang(lang).clone_into(&mut view.smallest);
            }
            Task::Order(order) => {
                view.goal.clone_from(&order.goal);
                view.steps = order.steps.iter().map(|step| step.in_lang(lang)).collect();
                order.hint.in_lang(lang).clone_into(&mut view.hint);
            }
        }
        view
    }
}

impl ItemView {
    /// Whether it's answered by choosing alone. Where the first attempt counts, only these have a single try.
    #[must_use]
    pub fn is_chosen(&self) -> bool {
        matches!(self.kind, Kind::Choice | Kind::Happened | Kind::Schedule)
            || self.controls.is_choice()
    }

    /// Whether it's a question in words alone, whose author has marked the right answer.
    #[must_use]
    pub fn is_concept(&self) -> bool {
        self.kind == Kind::Choice && self.timeline.is_empty()
    }

    /// Whether one of its answers states this belief.
    #[must_use]
    pub fn offers(&self, belief: &str) -> bool {
        self.choices.iter().any(|choice| choice.belief.as_deref() == Some(belief))
    }
}

impl Claim {
    fn in_lang(&self, lang: Lang) -> ClaimView {
        ClaimView {
            says: self.says.in_lang(lang).to_owned(),
            code: self.code.in_lang(lang).trim_end().to_owned(),
            colours: self.colours.clone(),
            is_pseudocode: self.is_pseudocode,
            figure: self.figure.clone(),
        }
    }
}

impl Choice {
    fn in_lang(&self, lang: Lang) -> ChoiceView {
        ChoiceView {
            id: self.id.clone(),
            text: self.text.in_lang(lang).to_owned(),
            timeline: self.timeline.clone(),
            setting: String::new(),
            claim: self.claim.clone(),
            feedback: self.feedback.in_lang(lang).to_owned(),
            refute: self.refute.clone(),
            belief: self.belief.clone(),
            figure: self.figure.clone(),
            agrees: self.agrees,
        }
    }
}

impl Controls<Words> {
    fn in_lang(&self, lang: Lang) -> Controls<String> {
        let versions = self.versions.iter().map(|it| Version {
            text: it.text.in_lang(lang).to_owned(),
            timeline: it.timeline.clone(),
            drag: it.drag,
            feedback: it.feedback.in_lang(lang).to_owned(),
            unproved: it.unproved.in_lang(lang).to_owned(),
        });
        Controls { versions: versions.collect(), closed: self.closed, end: self.end }
    }
}

impl Step {
    fn in_lang(&self, lang: Lang) -> StepView {
        StepView {
            id: self.id.clone(),
            line: self.line.clone(),
            text: self.text.in_lang(lang).to_owned(),
        }
    }
}
