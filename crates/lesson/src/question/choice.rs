//! What an option has, whichever way its question is graded.

use crate::text::Words;
use fencelab::wording::Lang;
use serde::{Deserialize, Serialize};

/// An option to choose.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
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

impl Choice {
    pub(super) fn in_lang(&self, lang: Lang) -> Choice<String> {
        Choice {
            id: self.id.clone(),
            text: self.text.to_lang(lang),
            feedback: self.feedback.to_lang(lang),
            belief: self.belief.clone(),
            figure: self.figure.clone(),
        }
    }
}
