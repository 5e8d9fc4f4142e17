//! The fix of a wrong claim: a second claim about the changed code, which holds.

use super::texts::TextRole;
use crate::text::Words;
use serde::{Deserialize, Serialize};

/// What to change, and what that is good for.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(concrete(Text = String)))]
pub struct Fix<Text = Words> {
    /// The claim's whole listing with the change. Each line begins with `+`, `-` or a space.
    pub patch: Text,
    /// Whether the changed listing is anything but the SQL that ran.
    pub is_pseudocode: bool,
    /// What holds with the change. It may be less than the colleague has claimed.
    pub promise: Text,
    /// What the change doesn't cover. It may be empty.
    pub limit: Text,
    /// The address of tested code: `https://…`, or a path below the root of a language.
    pub link: Option<String>,
    /// The figure of the same accident with the change, as `PAGE/NAME`.
    pub figure: Option<String>,
    /// Without such a figure, an order of the proof, as a timeline.
    pub picture: Option<Text>,
}

impl<Text> Fix<Text> {
    pub(super) fn map<New>(&self, convert: &mut impl FnMut(TextRole, &Text) -> New) -> Fix<New> {
        Fix {
            patch: convert(TextRole::Verbatim, &self.patch),
            is_pseudocode: self.is_pseudocode,
            promise: convert(TextRole::Needed, &self.promise),
            limit: convert(TextRole::Optional, &self.limit),
            link: self.link.clone(),
            figure: self.figure.clone(),
            picture: self.picture.as_ref().map(|picture| convert(TextRole::Verbatim, picture)),
        }
    }
}
