//! The text that students start with. Its language says what looks like an answer.

use super::text;
use fencelab::program::Document;
use fencelab_sql::Script;

/// The exercise's text.
#[derive(Clone, Copy)]
pub enum Start<'t> {
    /// A timeline or a program.
    Document(&'t str),
    Sql(&'t str),
}

impl<'t> Start<'t> {
    pub fn text(self) -> &'t str {
        let (Self::Document(text) | Self::Sql(text)) = self;
        text
    }

    /// The words of a text in this language, without comments.
    pub fn words(self, other: &str) -> Vec<Vec<String>> {
        let script = matches!(self, Self::Sql(_)).then(|| Script::parse(other));
        match script {
            Some(Ok(script)) => script.words(),
            _ => text::words(other),
        }
    }

    /// Whether a text differs from this one only in spacing and comments.
    pub fn is_same(self, other: &str) -> bool {
        match self {
            Self::Document(start) => text::is_same(other, start),
            Self::Sql(start) => self.words(other) == self.words(start),
        }
    }

    /// Whether a text is in this language, and has no errors.
    pub fn can_read(self, other: &str) -> bool {
        match self {
            Self::Document(_) => Document::parse(other).is_readable(),
            Self::Sql(_) => Script::parse(other).is_ok(),
        }
    }

    /// Whether a text can be graded as it is.
    pub fn is_answer(self, other: &str) -> bool {
        !self.words(other).is_empty() && self.can_read(other)
    }

    /// Whether a text with errors was meant to be in this language.
    pub fn resembles(self, other: &str) -> bool {
        let lines = text::words(other);
        let mut first_words = lines.iter().map(|words| &*words[0]);
        match self {
            Self::Document(_) => {
                first_words.any(|word| ["lock", "store", "worker"].contains(&word))
            }
            Self::Sql(_) => {
                let words = ["alter", "begin", "create", "delete", "insert", "select", "update"];
                first_words.any(|word| words.contains(&&*word.to_lowercase()))
            }
        }
    }
}
