//! The text that students start with. Its language says what looks like an answer.

use super::{sql_lines, text};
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

    /// The words of a text in this language, without comments. Those of SQL are in small letters.
    pub fn words(self, other: &str) -> Vec<Vec<String>> {
        let script = matches!(self, Self::Sql(_)).then(|| Script::parse(&other.to_lowercase()));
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

    /// Whether a text with errors was meant to be in this language.
    pub fn resembles(self, other: &str) -> bool {
        match self {
            Self::Document(_) => text::words(other)
                .iter()
                .any(|words| ["lock", "store", "worker"].contains(&&*words[0])),
            Self::Sql(_) => sql_lines::has_statement(other),
        }
    }
}
