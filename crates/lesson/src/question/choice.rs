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
        }
    }
}
