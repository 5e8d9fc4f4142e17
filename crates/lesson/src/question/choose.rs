//! A question with options, of which a run or the author picks the right ones.

use super::{
    choice::Choice,
    texts::{TextRole, map_names},
};
use crate::{
    text::Words,
    timeline::{
        expect::holds,
        setting::{facts_of, only_deciding},
    },
};
use fencelab::{
    pick,
    timeline::{ast::Timeline, parse},
    wording::Lang,
};
use serde::{Deserialize, Serialize};

fencelab::words! {
    /// What the options of a question are.
    #[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
    #[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
    #[serde(rename_all = "kebab-case")]
    pub enum ChooseKind;

    /// Answers to a question about a timeline.
    #[default]
    Answer = "choice",
    /// The same without a timeline, so that nothing is run.
    Marked = "choice",
    /// What happens in a picture.
    Happened = "happened",
    /// Timelines, of which one meets a goal.
    Schedule = "schedule",
    /// What will happen: asked before a timeline is shown, and answered by its run. A lesson asks that before it has
    /// taught anything, so it has no score.
    Predict = "predict",
    /// The same as a question of a quiz.
    ScoredPredict = "predict",
}

impl ChooseKind {
    /// Whether the picture stops at a question mark, and plays on after the answer.
    #[must_use]
    pub fn is_prediction(self) -> bool {
        matches!(self, Self::Predict | Self::ScoredPredict)
    }
}

/// Options to choose from.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(concrete(Text = String)))]
pub struct Choose<Text = Words> {
    /// What they are.
    pub kind: ChooseKind,
    /// The timeline that all options are about, without `expect` lines that would give the answer away.
    pub timeline: Option<String>,
    /// Names in the timelines, and what they are called here.
    pub names: Vec<(String, Text)>,
    /// What decides the answer, but isn't in the picture.
    pub facts: Text,
    /// Whether the picture waits for the answer, because it would tell.
    pub hides_picture: bool,
    /// One of them is right, unless the author has marked several.
    pub options: Vec<ChooseOption<Text>>,
}

/// An option, with what makes it right or wrong.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(concrete(Text = String)))]
pub struct ChooseOption<Text = Words> {
    /// What the reader sees.
    pub choice: Choice<Text>,
    /// Whether it's right.
    pub key: Key,
    /// The timeline that it proposes.
    pub timeline: Option<String>,
    /// How that timeline differs from the others, where its picture doesn't show it.
    pub facts: Text,
    /// For a wrong option, a timeline in which it fails.
    pub refute: Option<String>,
}

/// What decides whether an option is right.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum Key {
    /// These `expect` lines are true of its timeline, or of the question's.
    Expects(String),
    /// There's no timeline, and the author says so.
    Marked(bool),
    /// The author says so, and the build has refused the question unless its run agrees.
    Confirmed {
        /// As in [`Self::Expects`].
        expects: String,
        /// The author's mark.
        is_right: bool,
    },
}

impl Key {
    /// The `expect` lines, if it has any.
    #[must_use]
    pub fn expects(&self) -> &str {
        match self {
            Self::Expects(expects) | Self::Confirmed { expects, .. } => expects,
            Self::Marked(_) => "",
        }
    }

    /// Whether the author has marked the option as right. `None` if only a run says so.
    #[must_use]
    pub fn mark(&self) -> Option<bool> {
        match self {
            Self::Expects(_) => None,
            Self::Marked(is_right) | Self::Confirmed { is_right, .. } => Some(*is_right),
        }
    }
}

impl<Text: Default> ChooseOption<Text> {
    /// An option without a timeline of its own.
    pub fn new(choice: Choice<Text>, key: Key) -> Self {
        Self { choice, key, timeline: None, facts: Text::default(), refute: None }
    }
}

impl<Text> Choose<Text> {
    /// The option with this choice.
    pub fn option(&self, choice: &Choice<Text>) -> Option<&ChooseOption<Text>> {
        self.options.iter().find(|option| option.choice.id == choice.id)
    }

    /// The timeline that an option is judged by.
    pub fn timeline_of<'a>(&'a self, option: &'a ChooseOption<Text>) -> &'a str {
        option.timeline.as_deref().or(self.timeline.as_deref()).unwrap_or_default()
    }

    /// Runs the option's timeline, unless it's marked.
    pub fn is_right(&self, option: &ChooseOption<Text>) -> bool {
        let is_met = || holds(self.timeline_of(option), option.key.expects()) == Ok(true);
        option.key.mark().unwrap_or_else(is_met)
    }

    /// Whether readers tick boxes, because more than one option is right.
    pub fn has_several_answers(&self) -> bool {
        self.options.iter().filter(|option| option.key.mark() == Some(true)).count() > 1
    }

    /// The timelines that it's about.
    pub fn timelines(&self) -> impl Iterator<Item = &String> {
        self.options.iter().flat_map(|option| &option.timeline).chain(&self.timeline)
    }

    /// The `expect` lines of all options.
    pub fn all_expects(&self) -> String {
        self.options.iter().map(|option| option.key.expects()).collect::<Vec<_>>().join("\n")
    }

    pub(super) fn map<New>(&self, convert: &mut impl FnMut(TextRole, &Text) -> New) -> Choose<New> {
        // A prediction is answered by its run.
        let feedback_role =
            if self.kind.is_prediction() { TextRole::Optional } else { TextRole::Reason };
        let options = self.options.iter().map(|option| ChooseOption {
            choice: option.choice.map(feedback_role, convert),
            key: option.key.clone(),
            timeline: option.timeline.clone(),
            facts: convert(TextRole::Verbatim, &option.facts),
            refute: option.refute.clone(),
        });
        Choose {
            options: options.collect(),
            kind: self.kind,
            timeline: self.timeline.clone(),
            names: map_names(&self.names, convert),
            facts: convert(TextRole::Verbatim, &self.facts),
            hides_picture: self.hides_picture,
        }
    }
}

/// The facts of a question and of each option, in one language.
struct ListedFacts {
    shared: String,
    of_options: Vec<String>,
}

impl Choose {
    /// Gives the question the facts that all its timelines share and that decide its answer, and each option the rest
    /// of its own. The build does this, so that pages don't have to download the code for it.
    pub fn list_facts(&mut self) {
        let simplest = self.simplest_timelines();
        let [zh, en] = [Lang::Zh, Lang::En].map(|lang| {
            let names = map_names(&self.names, &mut |_, name| name.to_lang(lang));
            self.facts_in(lang, &names, &simplest)
        });

        self.facts = Words { zh: zh.shared, en: en.shared };
        let of_options = zh.of_options.into_iter().zip(en.of_options);
        for (option, (zh, en)) in self.options.iter_mut().zip(of_options) {
            option.facts = Words { zh, en };
        }
    }
}

impl Choose<String> {
    /// [`Choose::list_facts`] for a question in one language.
    pub fn list_facts_in(&mut self, lang: Lang) {
        let facts = self.facts_in(lang, &self.names, &self.simplest_timelines());
        self.facts = facts.shared;
        for (option, own) in self.options.iter_mut().zip(facts.of_options) {
            option.facts = own;
        }
    }
}

impl<Text> Choose<Text> {
    /// Its timelines without the settings that decide nothing.
    fn simplest_timelines(&self) -> Vec<Timeline> {
        let expects = self.all_expects();
        self.timelines().map(|text| only_deciding(text, &expects)).collect()
    }

    fn facts_in(
        &self,
        lang: Lang,
        names: &[(String, String)],
        simplest: &[Timeline],
    ) -> ListedFacts {
        let facts = |timeline: Timeline| facts_of(timeline, names, lang);
        let gap = pick!(lang, zh: "", en: " ");

        let mut all = self.timelines().map(|text| facts(parse(text).timeline));
        let mut shared = all.next().unwrap_or_default();
        for other in all {
            shared.retain(|fact| other.contains(fact));
        }
        let of_options = self.options.iter().map(|option| {
            let own = option.timeline.iter().flat_map(|text| facts(parse(text).timeline));
            own.filter(|fact| !shared.contains(fact)).collect::<Vec<_>>().join(gap)
        });
        let of_options = of_options.collect();

        let deciding: Vec<_> = simplest.iter().cloned().flat_map(facts).collect();
        shared.retain(|fact| deciding.contains(fact));
        ListedFacts { shared: shared.join(gap), of_options }
    }
}
