//! What an option has, whichever way its question is graded.

use super::texts::TextRole;
use crate::text::Words;
use serde::{Deserialize, Serialize};

/// An option to choose.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(concrete(Text = String)))]
pub struct Choice<Text = Words> {
    /// Its id within the question.
    pub id: String,
    /// What it says.
    pub text: Text,
    /// What a reader is told who chose it.
    pub feedback: Text,
    /// For a wrong option, the id of the belief that it states.
    pub belief: Option<String>,
    /// The figure that follows it, as `PAGE/NAME`.
    pub figure: Option<String>,
    /// Whether it's left out of any shuffling, and follows the other options.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    #[cfg_attr(feature = "typescript", ts(as = "Option<bool>", optional))]
    pub keeps_place: bool,
}

/// Whether an option speaks of those above it, as in "All of the above" or “以上都是”.
#[must_use]
pub fn refers_to_others(text: &str) -> bool {
    let text = text.to_lowercase();
    text.contains("of the above") || text.starts_with("以上") || text.starts_with("上述")
}

impl Choice {
    /// An option in both languages, without a figure.
    #[must_use]
    pub fn new(id: String, text: Words, feedback: Words, belief: Option<String>) -> Self {
        let keeps_place = refers_to_others(&text.zh) || refers_to_others(&text.en);
        Self { id, text, feedback, belief, figure: None, keeps_place }
    }
}

impl<Text> Choice<Text> {
    pub(super) fn map<New>(
        &self,
        feedback_role: TextRole,
        convert: &mut impl FnMut(TextRole, &Text) -> New,
    ) -> Choice<New> {
        Choice {
            id: self.id.clone(),
            text: convert(TextRole::Answer, &self.text),
            feedback: convert(feedback_role, &self.feedback),
            belief: self.belief.clone(),
            figure: self.figure.clone(),
            keeps_place: self.keeps_place,
        }
    }
}
