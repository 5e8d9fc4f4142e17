//! A question in a page's data. That format is published, and the page's scripts read it too: it's flat, and has every
//! kind's fields. No other Rust knows that.

use super::{
    change::{Change, Controls},
    choice::Choice,
    choose::{Choose, ChooseOption, Key},
    claim::{Claim, ClaimOption},
    order::{Order, Step},
    quiz::{Kind, Question},
};
use serde::{Deserialize, Deserializer, Serialize, Serializer, de::Error};

/// The `claim` of an option that its author has marked.
const MARKED: &str = "right";

#[derive(Default, Serialize, Deserialize)]
struct QuestionJson {
    id: String,
    misconception: String,
    kind: String,
    stem: String,
    explain: String,
    #[serde(default)]
    is_retired: bool,
    timeline: String,
    #[serde(default)]
    names: Vec<(String, String)>,
    #[serde(default)]
    setting: String,
    #[serde(default)]
    hides_picture: bool,
    choices: Vec<OptionJson>,
    claim: Option<Claim<String>>,
    goal: String,
    keep: Vec<String>,
    solution: String,
    smallest: String,
    controls: Option<Controls<String>>,
    steps: Vec<Step<String>>,
    #[serde(default)]
    hint: String,
}

#[derive(Default, Serialize, Deserialize)]
struct OptionJson {
    #[serde(flatten)]
    choice: Choice<String>,
    claim: String,
    timeline: Option<String>,
    #[serde(default)]
    setting: String,
    refute: Option<String>,
    agrees: Option<bool>,
}

impl Serialize for Question<String> {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        let Self { id, misconception, stem, explain, is_retired, kind } = self.clone();
        let common = QuestionJson {
            id,
            misconception,
            kind: self.published_kind().to_owned(),
            stem,
            explain,
            is_retired,
            timeline: self.timeline().cloned().unwrap_or_default(),
            names: self.names().to_vec(),
            controls: Some(Controls::default()),
            ..QuestionJson::default()
        };
        common.with(kind).serialize(to)
    }
}

impl<'de> Deserialize<'de> for Question<String> {
    fn deserialize<D: Deserializer<'de>>(from: D) -> Result<Self, D::Error> {
        let json = QuestionJson::deserialize(from)?;
        Ok(Self {
            id: json.id.clone(),
            misconception: json.misconception.clone(),
            stem: json.stem.clone(),
            explain: json.explain.clone(),
            is_retired: json.is_retired,
            kind: json.into_kind().ok_or_else(|| D::Error::custom("unknown `kind`"))?,
        })
    }
}

impl QuestionJson {
    fn with(self, kind: Kind<String>) -> Self {
        match kind {
            Kind::Choose(Choose { facts, hides_picture, options, .. }) => Self {
                setting: facts,
                hides_picture,
                choices: options.into_iter().map(OptionJson::of_choose).collect(),
                ..self
            },
            Kind::Claim(claim) => Self {
                choices: claim.options.iter().cloned().map(OptionJson::of_claim).collect(),
                claim: Some(claim),
                ..self
            },
            Kind::Change(Change { goal, keep, solution, smallest, controls, .. }) => {
                Self { goal, keep, solution, smallest, controls: Some(controls), ..self }
            }
            Kind::Order(Order { goal, steps, hint, .. }) => Self { goal, steps, hint, ..self },
        }
    }

    fn into_kind(self) -> Option<Kind<String>> {
        let Self { timeline, names, goal, keep, solution, smallest, steps, hint, .. } = self;
        if let Some(claim) = self.claim {
            let options = self.choices.into_iter().map(OptionJson::into_claim).collect();
            return Some(Kind::Claim(Claim { options, ..claim }));
        }
        if let Ok(kind) = self.kind.parse() {
            let timeline = Some(timeline).filter(|text| !text.is_empty());
            let options = self.choices.into_iter().map(|own| own.into_choose(timeline.is_some()));
            return Some(Kind::Choose(Choose {
                kind,
                options: options.collect(),
                timeline,
                names,
                facts: self.setting,
                hides_picture: self.hides_picture,
            }));
        }
        if let Ok(kind) = self.kind.parse() {
            let controls = self.controls.unwrap_or_default();
            let change = Change { kind, timeline, names, goal, keep, solution, smallest, controls };
            return Some(Kind::Change(change));
        }
        (self.kind == "order").then_some(Kind::Order(Order { timeline, names, goal, steps, hint }))
    }
}

impl OptionJson {
    fn new(choice: Choice<String>, key: &Key) -> Self {
        let claim = if *key == Key::Marked(true) { MARKED } else { key.expects() }.to_owned();
        Self { choice, claim, ..Self::default() }
    }

    fn of_choose(
        ChooseOption { choice, key, timeline, facts, refute }: ChooseOption<String>,
    ) -> Self {
        Self { timeline, setting: facts, refute, ..Self::new(choice, &key) }
    }

    fn of_claim(ClaimOption { choice, agrees, is_right }: ClaimOption<String>) -> Self {
        Self { agrees: Some(agrees), ..Self::new(choice, &Key::Marked(is_right)) }
    }

    fn into_choose(self, question_has_timeline: bool) -> ChooseOption<String> {
        let Self { choice, claim, timeline, setting, refute, .. } = self;
        let is_run = question_has_timeline || timeline.is_some();
        let key = if is_run { Key::Expects(claim) } else { Key::Marked(claim == MARKED) };
        ChooseOption { choice, key, timeline, facts: setting, refute }
    }

    fn into_claim(self) -> ClaimOption<String> {
        let Self { choice, claim, agrees, .. } = self;
        ClaimOption { choice, agrees: agrees == Some(true), is_right: claim == MARKED }
    }
}
