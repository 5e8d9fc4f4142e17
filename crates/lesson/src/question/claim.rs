//! A colleague's claim that some harm never happens. The author marks the right option, and the build runs the proof.

use super::{choice::Choice, fix::Fix, texts::TextRole};
use crate::text::{Colours, Words};
use serde::{Deserialize, Serialize};

/// What a colleague says about some code.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(concrete(Text = String)))]
pub struct Claim<Text = Words> {
    /// The colleague's words.
    pub says: Text,
    /// The listing, without white space at its end. It may be empty.
    pub code: Text,
    /// The colours of the listing, in both languages.
    pub colours: Colours,
    /// Whether the listing is anything but the SQL that ran.
    pub is_pseudocode: bool,
    /// The figure that follows the right answer, as `PAGE/NAME`.
    pub figure: Option<String>,
    /// Without such a figure, an order of the proof, as a timeline.
    pub picture: Option<Text>,
    /// What makes up for a wrong claim, if its author has written that.
    pub fix: Option<Box<Fix<Text>>>,
    /// One of them is right.
    pub options: Vec<ClaimOption<Text>>,
}

/// A verdict on a claim, with its reason.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(concrete(Text = String)))]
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

    pub(super) fn map<New>(&self, convert: &mut impl FnMut(TextRole, &Text) -> New) -> Claim<New> {
        let options = self.options.iter().map(|option| {
            // After the right answer, the question's `explain` is enough.
            let feedback_role = if option.is_right { TextRole::Optional } else { TextRole::Reason };
            let choice = option.choice.map(feedback_role, convert);
            ClaimOption { choice, agrees: option.agrees, is_right: option.is_right }
        });
        Claim {
            options: options.collect(),
            says: convert(TextRole::Needed, &self.says),
            code: convert(TextRole::Verbatim, &self.code),
            colours: self.colours.clone(),
            is_pseudocode: self.is_pseudocode,
            figure: self.figure.clone(),
            picture: self.picture.as_ref().map(|picture| convert(TextRole::Verbatim, picture)),
            fix: self.fix.as_ref().map(|fix| Box::new(fix.map(convert))),
        }
    }
}
