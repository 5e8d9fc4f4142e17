//! Quotes a part of the text safely in a message.

use crate::printable::visible;
use std::{fmt, ops::Deref};

/// The maximum number of characters in a [`Quote`].
pub const QUOTE_CHARS_MAX: usize = 160;

/// A piece of the text, quoted in a message: shortened if it's long, with control characters made
/// visible.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
pub struct Quote(String);

impl From<&str> for Quote {
    fn from(text: &str) -> Self {
        Self(match text.char_indices().nth(QUOTE_CHARS_MAX) {
            Some((end, _)) => visible(&text[..end]) + "…",
            None => visible(text),
        })
    }
}

impl From<String> for Quote {
    fn from(text: String) -> Self {
        Self::from(text.as_str())
    }
}

impl Deref for Quote {
    type Target = str;

    fn deref(&self) -> &str {
        &self.0
    }
}

impl fmt::Display for Quote {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}
