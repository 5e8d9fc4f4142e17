//! What all kinds of questions have in common.

use super::{
    change::Change,
    choice::Choice,
    choose::{Choose, ChooseKind},
    claim::Claim,
    order::Order,
    texts::TextRole,
};
use crate::text::{Formatted, Passage, Words};
use fencelab::wording::Lang;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;

/// A group of questions.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Quiz<Text = Words> {
    /// Its id within the lesson. A quiz that the page's script has put together has none.
    #[serde(default)]
    pub id: String,
    /// The questions.
    pub items: Vec<Question<Text>>,
}

/// One question.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(concrete(Text = String)))]
pub struct Question<Text = Words> {
    /// Answers are stored under it.
    pub id: String,
    /// The id of the misconception that it tests.
    pub misconception: String,
    /// The question.
    pub stem: Text,
    /// Why the right answer is right.
    pub explain: Text,
    /// Whether the review has stopped asking it. Embeds and started attempts still do.
    pub is_retired: bool,
    /// Those of its texts that have more Markdown than backticks, in any language.
    pub formatted: Vec<Formatted>,
    /// What the reader does.
    pub kind: Kind<Text>,
}

/// What a reader does with a question. JSON has it as `{ "claim": { … } }`. With the tag among the fields, serde would
/// buffer each question, and an error couldn't name its field.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(concrete(Text = String)))]
#[serde(rename_all = "kebab-case")]
pub enum Kind<Text = Words> {
    /// Chooses an option.
    Choose(Choose<Text>),
    /// Says whether a colleague is right, and why.
    Claim(Claim<Text>),
    /// Changes a timeline until it shows what is asked for.
    Change(Change<Text>),
    /// Puts steps in order.
    Order(Order<Text>),
}

/// What a reader answers.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub enum Answer {
    /// None yet, "I don't know", or a prediction that was skipped.
    #[default]
    Nothing,
    /// The id of an option.
    Chosen(String),
    /// The ids of options, where several are right.
    Ticked(BTreeSet<String>),
    /// The changed timeline.
    Changed(String),
    /// The places of steps.
    Ordered(Vec<usize>),
}

impl Answer {
    /// Whether it has chosen or ticked the option with this id.
    #[must_use]
    pub fn picks(&self, option: &str) -> bool {
        match self {
            Self::Chosen(id) => id == option,
            Self::Ticked(ids) => ids.contains(option),
            Self::Nothing | Self::Changed(_) | Self::Ordered(_) => false,
        }
    }

    /// The answer after a tap on this option's box.
    #[must_use]
    pub fn toggled(&self, option: &str) -> Self {
        let mut ids = if let Self::Ticked(ids) = self { ids.clone() } else { BTreeSet::new() };
        if !ids.remove(option) {
            ids.insert(option.to_owned());
        }
        if ids.is_empty() { Self::Nothing } else { Self::Ticked(ids) }
    }
}

impl Quiz {
    /// The quiz in one language.
    #[must_use]
    pub fn in_lang(&self, lang: Lang) -> Quiz<String> {
        let items = self.items.iter().map(|question| question.in_lang(lang)).collect();
        Quiz { id: self.id.clone(), items }
    }
}

impl Question {
    /// The question in one language.
    #[must_use]
    pub fn in_lang(&self, lang: Lang) -> Question<String> {
        self.map(|_, words| words.to_lang(lang))
    }
}

impl Question<String> {
    /// Grades an answer. One of another kind is wrong.
    #[must_use]
    pub fn is_solved_by(&self, answer: &Answer) -> bool {
        match (&self.kind, answer) {
            (Kind::Change(change), Answer::Changed(text)) => change.grade(text).is_pass(),
            (Kind::Order(order), Answer::Ordered(places)) => order.is_right(places),
            _ if self.has_several_answers() => *answer == self.right_answer(),
            _ => self.chosen(answer).is_some_and(|choice| self.is_right(choice)),
        }
    }

    /// Grades a stored answer. An exercise that was solved stays solved, although the judge gets stricter.
    #[must_use]
    pub fn was_solved_by(&self, answer: &Answer) -> bool {
        match (&self.kind, answer) {
            (Kind::Change(change), Answer::Changed(text)) if change.was_right(text) => true,
            _ => self.is_solved_by(answer),
        }
    }

    /// The answer that picks the options with these ids. With none, it's "I don't know".
    #[must_use]
    pub fn answer_with(&self, options: &[String]) -> Answer {
        match options {
            [] => Answer::Nothing,
            [option] if !self.has_several_answers() => Answer::Chosen(option.clone()),
            _ => Answer::Ticked(options.iter().cloned().collect()),
        }
    }
}

impl<Text> Question<Text> {
    /// A question with an id, no topic and no texts.
    pub fn new(id: &str, kind: Kind<Text>) -> Self
    where
        Text: Default,
    {
        Self {
            id: id.to_owned(),
            misconception: String::new(),
            stem: Text::default(),
            explain: Text::default(),
            is_retired: false,
            formatted: Vec::new(),
            kind,
        }
    }

    /// Converts each of its texts. Two questions with the same parts get their calls in the same order.
    pub fn map<New>(&self, mut convert: impl FnMut(TextRole, &Text) -> New) -> Question<New> {
        // A prediction is answered by its run.
        let explain_role = if self.is_prediction() { TextRole::Optional } else { TextRole::Reason };
        Question {
            id: self.id.clone(),
            misconception: self.misconception.clone(),
            stem: convert(TextRole::Needed, &self.stem),
            explain: convert(explain_role, &self.explain),
            is_retired: self.is_retired,
            formatted: self.formatted.clone(),
            kind: match &self.kind {
                Kind::Choose(choose) => Kind::Choose(choose.map(&mut convert)),
                Kind::Claim(claim) => Kind::Claim(claim.map(&mut convert)),
                Kind::Change(change) => Kind::Change(change.map(&mut convert)),
                Kind::Order(order) => Kind::Order(order.map(&mut convert)),
            },
        }
    }

    /// [`Self::map`] with a conversion that can fail.
    ///
    /// # Errors
    /// The first error of `convert`.
    pub fn try_map<New: Default, Error>(
        &self,
        mut convert: impl FnMut(TextRole, &Text) -> Result<New, Error>,
    ) -> Result<Question<New>, Error> {
        let mut first_error = None;
        let converted = self.map(|role, text| {
            convert(role, text).unwrap_or_else(|error| {
                first_error.get_or_insert(error);
                New::default()
            })
        });
        first_error.map_or(Ok(converted), Err)
    }

    /// Returns all its texts, in the order of [`Self::map`].
    pub fn texts(&self) -> Vec<(TextRole, Text)>
    where
        Text: Clone,
    {
        let mut texts = Vec::new();
        self.map(|role, text| texts.push((role, text.clone())));
        texts
    }

    /// How one of its texts is shown, if that has more Markdown than backticks.
    pub fn format_of(&self, plain: &str) -> Option<&[Passage]> {
        Some(&self.formatted.iter().find(|own| own.plain == plain)?.passages)
    }

    /// What pages and events call its kind. To a host, a claim is a `choice`.
    pub fn published_kind(&self) -> &'static str {
        match &self.kind {
            Kind::Choose(choose) => choose.kind.as_text(),
            Kind::Claim(_) => ChooseKind::Answer.as_text(),
            Kind::Change(change) => change.kind.as_text(),
            Kind::Order(_) => "order",
        }
    }

    /// Whether it's a prediction, which is asked before a timeline is run.
    pub fn is_prediction(&self) -> bool {
        matches!(&self.kind, Kind::Choose(choose) if choose.kind.is_prediction())
    }

    /// Whether its answer counts. Only a prediction that stands by itself in a lesson doesn't.
    pub fn is_scored(&self) -> bool {
        !matches!(self.kind, Kind::Choose(Choose { kind: ChooseKind::Predict, .. }))
    }

    /// Whether readers tick boxes, because more than one option is right.
    pub fn has_several_answers(&self) -> bool {
        matches!(&self.kind, Kind::Choose(choose) if choose.has_several_answers())
    }

    /// The timeline that it's about, or that the reader starts with.
    pub fn timeline(&self) -> Option<&String> {
        match &self.kind {
            Kind::Choose(choose) => choose.timeline.as_ref(),
            Kind::Claim(_) => None,
            Kind::Change(Change { timeline, .. }) | Kind::Order(Order { timeline, .. }) => {
                Some(timeline)
            }
        }
    }

    /// Whether it has [`choices`](Self::choices).
    pub fn has_options(&self) -> bool {
        match self.kind {
            Kind::Choose(_) | Kind::Claim(_) => true,
            Kind::Change(_) | Kind::Order(_) => false,
        }
    }

    /// Whether it has a single try where only first answers score. What is dragged or ordered is solved by trying.
    pub fn has_one_try(&self) -> bool {
        match &self.kind {
            Kind::Choose(_) | Kind::Claim(_) => self.is_scored(),
            Kind::Change(change) => change.controls.is_choice(),
            Kind::Order(_) => false,
        }
    }

    /// The options to choose from.
    pub fn choices(&self) -> Vec<&Choice<Text>> {
        match &self.kind {
            Kind::Choose(choose) => choose.options.iter().map(|option| &option.choice).collect(),
            Kind::Claim(claim) => claim.options.iter().map(|option| &option.choice).collect(),
            Kind::Change(_) | Kind::Order(_) => Vec::new(),
        }
    }

    /// The same, to be changed.
    pub fn choices_mut(&mut self) -> Vec<&mut Choice<Text>> {
        match &mut self.kind {
            Kind::Choose(choose) => choose.options.iter_mut().map(|own| &mut own.choice).collect(),
            Kind::Claim(claim) => claim.options.iter_mut().map(|own| &mut own.choice).collect(),
            Kind::Change(_) | Kind::Order(_) => Vec::new(),
        }
    }

    /// The options that an answer has chosen or ticked.
    pub fn picked(&self, answer: &Answer) -> Vec<&Choice<Text>> {
        self.choices().into_iter().filter(|choice| answer.picks(&choice.id)).collect()
    }

    /// The option that an answer has chosen. Of ticked ones, it's a wrong one, if possible with a belief.
    pub fn chosen(&self, answer: &Answer) -> Option<&Choice<Text>> {
        let mut picked = self.picked(answer);
        if matches!(answer, Answer::Ticked(_)) {
            picked.retain(|choice| !self.is_right(choice));
        }
        picked.into_iter().min_by_key(|choice| choice.belief.is_none())
    }

    /// The option that an answer has chosen, if that's a wrong one.
    pub fn wrong_choice(&self, answer: &Answer) -> Option<&Choice<Text>> {
        self.chosen(answer).filter(|choice| !self.is_right(choice))
    }

    /// Whether this option is right.
    pub fn is_right(&self, choice: &Choice<Text>) -> bool {
        match &self.kind {
            Kind::Choose(choose) => choose.option(choice).is_some_and(|own| choose.is_right(own)),
            Kind::Claim(claim) => claim.option(choice).is_some_and(|own| own.is_right),
            Kind::Change(_) | Kind::Order(_) => false,
        }
    }

    /// The right options.
    pub fn right_choices(&self) -> Vec<&Choice<Text>> {
        self.choices().into_iter().filter(|choice| self.is_right(choice)).collect()
    }

    /// The answer that picks the right options.
    pub fn right_answer(&self) -> Answer {
        let mut ids = self.right_choices().into_iter().map(|choice| choice.id.clone());
        if self.has_several_answers() {
            Answer::Ticked(ids.collect())
        } else {
            ids.next().map_or(Answer::Nothing, Answer::Chosen)
        }
    }

    /// Whether one of its options states this belief.
    pub fn offers(&self, belief: &str) -> bool {
        self.choices().iter().any(|choice| choice.belief.as_deref() == Some(belief))
    }

    /// The figures that it and its options name.
    pub fn figures(&self) -> Vec<&String> {
        let mut figures: Vec<_> = self.choices().into_iter().flat_map(|own| &own.figure).collect();
        if let Kind::Claim(claim) = &self.kind {
            figures.extend(&claim.figure);
            figures.extend(claim.fix.iter().flat_map(|fix| &fix.figure));
        }
        figures
    }

    /// Names in its timelines, and what they are called in its pictures and its facts.
    pub fn names(&self) -> &[(String, Text)] {
        match &self.kind {
            Kind::Choose(Choose { names, .. })
            | Kind::Change(Change { names, .. })
            | Kind::Order(Order { names, .. }) => names,
            Kind::Claim(_) => &[],
        }
    }
}
