//! The text that students start with. Its language says what looks like an answer.

use fencelab::program::Document;
use fencelab_lesson::{declaration, meanings};
use fencelab_sql::{Exercise, Script};

/// The exercise's text.
#[derive(Clone, Copy)]
pub enum StarterCode<'t> {
    /// A timeline or a program.
    Document(&'t str),
    Sql(&'t str, &'t Exercise),
}

impl<'t> StarterCode<'t> {
    pub fn text(self) -> &'t str {
        let (Self::Document(text) | Self::Sql(text, _)) = self;
        text
    }

    /// The statements of a text in this language, in plain spelling and without comments.
    pub fn statements(self, other: &str) -> Vec<String> {
        let script = matches!(self, Self::Sql(..)).then(|| Script::parse(&other.to_lowercase()));
        match script {
            Some(Ok(script)) => script.words().iter().map(|words| words.join(" ")).collect(),
            _ => meanings(other),
        }
    }

    /// Whether a text differs from this one only in spacing and comments.
    pub fn is_same(self, other: &str) -> bool {
        let is_sql = matches!(self, Self::Sql(..));
        self.statements(other) == self.statements(self.text())
            && (is_sql || indents(other) == indents(self.text()))
    }

    /// Whether a script has all of this one's statements, unchanged, and then more.
    pub fn is_quoted_in(self, other: &str) -> bool {
        let [own, its] = [self.text(), other].map(|text| self.statements(text));
        matches!(self, Self::Sql(..)) && its.len() > own.len() && its.starts_with(&own)
    }

    /// Whether a script ends with all of this one's statements, unchanged, below another statement of the same kind.
    pub fn is_left_below(self, other: &str) -> bool {
        let [own, its] = [self.text(), other].map(|text| self.statements(text));
        let (Some(above), Some(last)) = (its.strip_suffix(own.as_slice()), own.last()) else {
            return false;
        };
        let verb = last.split(' ').next();
        matches!(self, Self::Sql(..))
            && above.iter().any(|statement| statement.split(' ').next() == verb)
    }

    /// Whether a text is in this language, and has no errors.
    pub fn can_read(self, other: &str) -> bool {
        match self {
            Self::Document(_) => Document::parse(other).is_readable(),
            Self::Sql(..) => Script::parse(other).is_ok(),
        }
    }

    /// The whole text of an answer that has only a program's workers, or only the `lock` or `store` line that it changes.
    pub fn completed(self, answer: &str) -> String {
        let own = meanings(answer);
        if own.iter().all(|line| declaration(line).is_some()) && self.can_read(answer) {
            let is_replaced = |line: &&str| {
                let old = meanings(line).concat();
                own.iter().any(|new| declaration(new) == declaration(&old))
            };
            let kept = self.text().lines().filter(|line| !is_replaced(line));
            return answer.lines().chain(kept).collect::<Vec<_>>().join("\n");
        }
        let mut whole = answer.to_owned();
        if Document::parse(answer).is_program()
            && own.iter().all(|line| declaration(line).is_none())
        {
            // They go below, so that its lines keep their numbers.
            for line in meanings(self.text()).iter().filter(|line| declaration(line).is_some()) {
                whole.extend(["\n", line]);
            }
        }
        whole
    }
}

/// A program's indentation has a meaning, and formatting keeps that.
fn indents(text: &str) -> Vec<usize> {
    let formatted = Document::format(text);
    let lines = formatted.lines().filter(|line| !meanings(line).is_empty());
    lines.map(|line| line.len() - line.trim_start().len()).collect()
}
