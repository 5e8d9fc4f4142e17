//! What Markdown adds to a text. The text itself stays plain, for searches, reports and labels.

use serde::{Deserialize, Serialize};
use std::ops::Not;

/// A text of a question, and how it's shown.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Formatted {
    /// The text as the question has it.
    pub plain: String,
    /// What is shown in its place.
    pub passages: Vec<Passage>,
}

/// A part of a text that begins a new line.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(tag = "kind", rename_all = "kebab-case")]
#[expect(missing_docs, reason = "the fields say what they are")]
pub enum Passage {
    Paragraph { spans: Vec<Span> },
    Quotation { spans: Vec<Span> },
    ListItem { marker: String, spans: Vec<Span> },
    Listing { code: String },
}

impl Passage {
    /// Its words. A listing has none.
    #[must_use]
    pub fn spans(&self) -> &[Span] {
        match self {
            Self::Paragraph { spans }
            | Self::Quotation { spans }
            | Self::ListItem { spans, .. } => spans,
            Self::Listing { .. } => &[],
        }
    }
}

/// Words in one style.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(default)]
pub struct Span {
    /// The words.
    pub text: String,
    /// Whether they stood between backticks.
    #[serde(skip_serializing_if = "Not::not")]
    pub is_code: bool,
    /// Whether they're bold.
    #[serde(skip_serializing_if = "Not::not")]
    pub is_strong: bool,
    /// Whether they're in italics.
    #[serde(skip_serializing_if = "Not::not")]
    pub is_emphasised: bool,
    /// Where they lead. That address runs no script.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub link: Option<String>,
}
