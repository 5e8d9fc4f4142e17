//! The text that students start with. Its language says what looks like an answer.

use super::sql_lines;
use fencelab::program::Document;
use fencelab_lesson::meanings;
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

    /// The statements of a text in this language, in plain spelling and without comments.
    pub fn statements(self, other: &str) -> Vec<String> {
        let script = matches!(self, Self::Sql(_)).then(|| Script::parse(&other.to_lowercase()));
        match script {
            Some(Ok(script)) => script.words().iter().map(|words| words.join(" ")).collect(),
            _ => meanings(other),
        }
    }

    /// Whether a text differs from this one only in spacing and comments.
    pub fn is_same(self, other: &str) -> bool {
        let is_sql = matches!(self, Self::Sql(_));
        self.statements(other) == self.statements(self.text())
            && (is_sql || indents(other) == indents(self.text()))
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
            Self::Document(_) => meanings(other).iter().any(|line| {
                ["lock", "store", "worker"].contains(&line.split(' ').next().unwrap_or_default())
            }),
            Self::Sql(_) => sql_lines::has_statement(other),
        }
    }
}

/// A program's indentation has a meaning, and formatting keeps that.
fn indents(text: &str) -> Vec<usize> {
    let formatted = Document::format(text);
    let lines = formatted.lines().filter(|line| !meanings(line).is_empty());
    lines.map(|line| line.len() - line.trim_start().len()).collect()
}
