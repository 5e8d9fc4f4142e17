//! What Markdown adds to a text. The text itself stays plain, for searches, reports and labels.

use serde::{Deserialize, Serialize};
use std::ops::Not;

/// A text of a question, and how it's shown.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Formatted {
    /// The text as the question has it.
    pub plain: String,
    /// What is shown in its place.
    pub passages: Vec<Passage>,
}

/// A part of a text that begins a new line.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(tag = "kind", rename_all = "kebab-case")]
#[expect(missing_docs, reason = "the fields say what they are")]
pub enum Passage {
    Paragraph {
        spans: Vec<Span>,
    },
    Quotation {
        spans: Vec<Span>,
    },
    ListItem {
        marker: String,
        spans: Vec<Span>,
    },
    Listing {
        code: String,
    },
    /// The first row is the head. `source` is the table as it was typed.
    Table {
        rows: Vec<Vec<Vec<Span>>>,
        source: String,
    },
}

impl Passage {
    /// Its words. A listing has none.
    #[must_use]
    pub fn spans(&self) -> Vec<&Span> {
        match self {
            Self::Paragraph { spans }
            | Self::Quotation { spans }
            | Self::ListItem { spans, .. } => spans.iter().collect(),
            Self::Table { rows, .. } => rows.iter().flatten().flatten().collect(),
            Self::Listing { .. } => Vec::new(),
        }
    }

    /// Returns its words, for editing.
    pub fn spans_mut(&mut self) -> Vec<&mut Span> {
        match self {
            Self::Paragraph { spans }
            | Self::Quotation { spans }
            | Self::ListItem { spans, .. } => spans.iter_mut().collect(),
            Self::Table { rows, .. } => rows.iter_mut().flatten().flatten().collect(),
            Self::Listing { .. } => Vec::new(),
        }
    }
}

/// Words in one style.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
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
    /// The address of a picture that is shown in their place. It's on the page's own site.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub picture: Option<String>,
}
