//! A question in a page's data. That format is published, and the page's scripts read it too: it's flat, and has every
//! kind's fields. No other Rust knows that.

use super::{
    change::{Change, Controls},
    choice::Choice,
    choose::{Choose, ChooseKind, ChooseOption, Key},
    claim::{Claim, ClaimOption},
    order::{Order, Step},
    quiz::{Kind, Question},
};
use crate::text::Formatted;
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
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    formatted: Vec<Formatted>,
}

#[derive(Default, Serialize, Deserialize)]
struct OptionJson {
    #[serde(flatten)]
    choice: Choice<String>,
    /// Its `expect` lines, or [`MARKED`].
    claim: String,
    timeline: Option<String>,
    #[serde(default)]
    setting: String,
    refute: Option<String>,
    agrees: Option<bool>,
}

impl Serialize for Question<String> {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        let Self { id, misconception, stem, explain, is_retired, formatted, kind } = self.clone();
        let common = QuestionJson {
            id,
            misconception,
            kind: self.published_kind().to_owned(),
            stem,
            explain,
            is_retired,
            formatted,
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
            formatted: json.formatted.clone(),
            kind: json.into_kind().ok_or_else(|| D::Error::custom("unknown `kind`"))?,
        })
    }
}

impl QuestionJson {
    /// Without `..` in the patterns, so that a kind's new field has to be written, too.
    fn with(self, kind: Kind<String>) -> Self {
        match kind {
            Kind::Choose(Choose { kind: _, timeline, names, facts, hides_picture, options }) => {
                let timeline = timeline.unwrap_or_default();
                let choices = options.into_iter().map(OptionJson::of_choose).collect();
                Self { timeline, names, setting: facts, hides_picture, choices, ..self }
            }
            Kind::Claim(claim) => {
                let choices = claim.options.iter().cloned().map(OptionJson::of_claim).collect();
                Self { choices, claim: Some(claim), ..self }
            }
            Kind::Change(change) => {
                let Change { kind: _, timeline, names, goal, keep, solution, smallest, controls } =
                    change;
                let controls = Some(controls);
                Self { timeline, names, goal, keep, solution, smallest, controls, ..self }
            }
            Kind::Order(Order { timeline, names, goal, steps, hint }) => {
                Self { timeline, names, goal, steps, hint, ..self }
            }
        }
    }

    /// The format calls three kinds `choice`, so their other fields have to tell them apart.
    fn into_kind(self) -> Option<Kind<String>> {
        let Self { timeline, names, goal, keep, solution, smallest, steps, hint, .. } = self;
        if let Some(claim) = self.claim {
            let options = self.choices.into_iter().map(OptionJson::into_claim).collect();
            return Some(Kind::Claim(Claim { options, ..claim }));
        }
        if let Ok(kind) = self.kind.parse() {
            let is_marked = kind == ChooseKind::Answer && timeline.is_empty();
            let kind = if is_marked { ChooseKind::Marked } else { kind };
            let timeline = (!is_marked && kind != ChooseKind::Schedule).then_some(timeline);
            let options = self.choices.into_iter().map(|option| option.into_choose(is_marked));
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

    fn into_choose(self, is_marked: bool) -> ChooseOption<String> {
        let Self { choice, claim, timeline, setting, refute, .. } = self;
        let key = if is_marked { Key::Marked(claim == MARKED) } else { Key::Expects(claim) };
        ChooseOption { choice, key, timeline, facts: setting, refute }
    }

    fn into_claim(self) -> ClaimOption<String> {
        let Self { choice, claim, agrees, .. } = self;
        ClaimOption { choice, agrees: agrees == Some(true), is_right: claim == MARKED }
    }
}
