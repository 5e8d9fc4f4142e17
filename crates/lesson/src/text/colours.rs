//! The colours of code in a listing. The build finds those of a level, so pages need no grammars.

use super::comment::comment_start;
use serde::{Deserialize, Serialize};

/// A line of code without its indentation, and a letter for each of its bytes: `k` in a keyword, `s` in a string, `n` in
/// a number, `c` in a comment, and `.` elsewhere.
pub type ColouredLine = [String; 2];

/// All lines of some listings, once each.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Colours(pub Vec<ColouredLine>);

impl Colours {
    /// Colours only the comments of these lines, which takes no grammar.
    pub fn of_comments<'l>(lines: impl Iterator<Item = &'l str>, language: &str) -> Self {
        let coloured = lines.map(str::trim_start).filter_map(|line| {
            let start = comment_start(line, language)?;
            Some([line.to_owned(), ".".repeat(start) + &"c".repeat(line.len() - start)])
        });
        Self(coloured.collect())
    }

    /// The pieces of a line, each with its letter. `None` if no listing has the line.
    #[must_use]
    pub fn pieces<'l>(&self, line: &'l str) -> Option<Vec<(u8, &'l str)>> {
        let [_, letters] = self.0.iter().find(|[known, _]| known == line)?;
        Self::split(line, letters)
    }

    /// Splits a line where its letter changes. `None` if the letters don't fit it.
    #[must_use]
    pub fn split<'l>(line: &'l str, letters: &str) -> Option<Vec<(u8, &'l str)>> {
        let mut rest = line;
        let mut pieces = Vec::new();
        for run in letters.as_bytes().chunk_by(PartialEq::eq) {
            let (piece, after) = rest.split_at_checked(run.len())?;
            pieces.push((run[0], piece));
            rest = after;
        }
        Some(pieces)
    }

    /// The CSS class of a letter.
    #[must_use]
    pub fn class(letter: u8) -> Option<&'static str> {
        match letter {
            b'k' => Some("keyword"),
            b's' => Some("string"),
            b'n' => Some("number"),
            b'c' => Some("comment"),
            _ => None,
        }
    }
}
