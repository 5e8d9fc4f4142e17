//! The text that students start with. Its language says what looks like an answer.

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

    /// An answer that has only a program's workers, with the locks and stores that it takes for granted.
    pub fn with_settings(self, answer: &str) -> String {
        let is_setting = |line: &String| {
            ["lock ", "store ", "client "].iter().any(|word| line.starts_with(word))
        };
        if !Document::parse(answer).is_program || meanings(answer).iter().any(is_setting) {
            return answer.to_owned();
        }
        // They go below, so that its lines keep their numbers.
        let settings = meanings(self.text()).into_iter().filter(is_setting);
        [answer.to_owned()].into_iter().chain(settings).collect::<Vec<_>>().join("\n")
    }
}

/// A program's indentation has a meaning, and formatting keeps that.
fn indents(text: &str) -> Vec<usize> {
    let formatted = Document::format(text);
    let lines = formatted.lines().filter(|line| !meanings(line).is_empty());
    lines.map(|line| line.len() - line.trim_start().len()).collect()
}
