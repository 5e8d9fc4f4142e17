//! A colleague's claim that some harm never happens. The author marks the right option, and the build runs the proof.

use super::{choice::Choice, fix::Fix, proof::Proof, texts::Texts};
use crate::text::{Colours, Words};
use fencelab::wording::Lang;
use serde::{Deserialize, Serialize};

/// What a colleague says about some code. A page gets each field that isn't skipped.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Claim<Text = Words> {
    /// The colleague's words.
    pub says: Text,
    /// The listing. It may be empty.
    pub code: Text,
    /// The colours of the listing, in both languages.
    pub colours: Colours,
    /// Whether the listing is anything but the SQL that ran.
    pub is_pseudocode: bool,
    /// The figure that follows the right answer, as `PAGE/NAME`.
    pub figure: Option<String>,
    /// Without such a figure, an order of the proof, as a timeline.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub picture: Option<Text>,
    /// What makes up for a wrong claim, if its author has written that.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub fix: Option<Box<Fix<Text>>>,
    /// What decides whether the colleague is right. Only the build has it.
    #[serde(skip)]
    pub proof: Proof,
    /// One of them is right. In a page's data, they're the question's `choices`.
    #[serde(skip)]
    pub options: Vec<ClaimOption<Text>>,
}

/// A verdict on a claim, with its reason.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ClaimOption<Text = Words> {
    /// The reason.
    pub choice: Choice<Text>,
    /// Whether it says that the colleague is right.
    pub agrees: bool,
    /// Whether the author has marked it.
    pub is_right: bool,
}

impl<Text> Claim<Text> {
    /// The option with this choice.
    pub fn option(&self, choice: &Choice<Text>) -> Option<&ClaimOption<Text>> {
        self.options.iter().find(|option| option.choice.id == choice.id)
    }

    /// Whether the colleague is right.
    pub fn is_true(&self) -> bool {
        self.options.iter().any(|option| option.is_right && option.agrees)
    }

    /// Whether this choice has the yes or no of the right option, whatever its reason.
    pub fn has_right_verdict(&self, choice: &Choice<Text>) -> bool {
        self.option(choice).is_some_and(|option| option.agrees == self.is_true())
    }
}

impl Claim {
    /// Hands its texts to the check for missing translations.
    pub(super) fn list_texts<'a>(&'a self, texts: &mut Texts<'a>) {
        // Without `..`, so that a new text isn't forgotten. A listing needs no translation.
        #[rustfmt::skip]
        let Self { says, options, fix, code: _, colours: _, is_pseudocode: _, figure: _, picture: _, proof: _ } = self;
        texts.needed.push(says);
        if let Some(fix) = fix {
            fix.list_texts(texts);
        }
        for option in options {
            // After the right answer, the question's `explain` is enough.
            let list = if option.is_right { &mut texts.optional } else { &mut texts.reasons };
            list.push(&option.choice.feedback);
        }
    }

    pub(super) fn in_lang(&self, lang: Lang) -> Claim<String> {
        let options = self.options.iter().map(|option| ClaimOption {
            choice: option.choice.in_lang(lang),
            agrees: option.agrees,
            is_right: option.is_right,
        });
        Claim {
            says: self.says.to_lang(lang),
            code: self.code.in_lang(lang).trim_end().to_owned(),
            colours: self.colours.clone(),
            is_pseudocode: self.is_pseudocode,
            figure: self.figure.clone(),
            picture: self.picture.as_ref().map(|picture| picture.to_lang(lang)),
            fix: self.fix.as_ref().map(|fix| Box::new(fix.in_lang(lang))),
            proof: self.proof.clone(),
            options: options.collect(),
        }
    }
}
