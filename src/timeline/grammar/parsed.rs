//! The result of parsing a text.

use super::error::{Diagnostic, Severity};
use crate::timeline::{
    ast::{Timeline, figure::Figure},
    words::{Edit, Piece, Span, apply_respellings},
};

/// A parsed text: its timeline, its diagnostics and its pieces.
#[derive(Clone, Debug)]
pub struct Parsed {
    /// What could be parsed. Lines with an error are left out.
    pub timeline: Timeline,
    /// The diagnostics, in text order.
    pub diagnostics: Vec<Diagnostic>,
    /// All pieces of the text, without gaps.
    #[doc(hidden)]
    pub pieces: Vec<Piece>,
    pub(super) figure: Figure,
    /// The lines with an error, in order. A repeated mistake has only one diagnostic.
    pub(crate) unreadable_lines: Vec<u32>,
    pub(super) text: String,
    pub(super) line_starts: Vec<u32>,
    /// In text order: what turns each keyword, number and time into its plain spelling.
    pub(super) respelled: Vec<Edit>,
}

/// Parsing the same text always gives the same result, so comparing the texts is enough.
impl PartialEq for Parsed {
    fn eq(&self, other: &Self) -> bool {
        self.text == other.text
    }
}

impl Eq for Parsed {}

impl Parsed {
    /// The text that was parsed.
    #[must_use]
    pub fn text(&self) -> &str {
        &self.text
    }

    /// Its title, its question, its notes, its captions, and what can be dragged.
    #[doc(hidden)]
    #[must_use]
    pub fn figure(&self) -> &Figure {
        &self.figure
    }

    /// Whether this piece only says something about the [figure](Self::figure), and so nothing about the run.
    #[doc(hidden)]
    #[must_use]
    pub fn is_about_figure(&self, piece: &Piece) -> bool {
        let spans = &self.figure.spans;
        let next = spans.partition_point(|span| span.end <= piece.span.start);
        spans.get(next).is_some_and(|span| span.start <= piece.span.start)
    }

    /// Whether the timeline can be run: there are no errors. There may be warnings.
    #[must_use]
    pub fn is_readable(&self) -> bool {
        self.diagnostics.iter().all(|diagnostic| diagnostic.severity == Severity::Warning)
    }

    /// Whether this line has an error.
    pub(crate) fn has_error(&self, line: u32) -> bool {
        self.unreadable_lines.contains(&line)
    }

    /// Joins the pieces back into the text, byte for byte.
    #[doc(hidden)]
    #[must_use]
    pub fn print(&self) -> String {
        self.pieces.iter().map(|piece| piece.span.of(&self.text)).collect()
    }

    /// The text with the plain spelling of each keyword, number, time, sign and line end, line for line. It means the
    /// same, and has the same names, values and comments.
    #[doc(hidden)]
    #[must_use]
    pub fn plain_text(&self) -> String {
        apply_respellings(&self.text, &self.pieces, &self.respelled, "")
    }

    /// The number of the line that holds this byte, from 0.
    #[doc(hidden)]
    #[must_use]
    pub fn line_of(&self, byte: u32) -> u32 {
        let after = self.line_starts.partition_point(|start| *start <= byte);
        u32::try_from(after.saturating_sub(1)).unwrap_or(u32::MAX)
    }

    /// The span of a line with its line ending. Lines count from 0.
    #[doc(hidden)]
    #[must_use]
    pub fn whole_line(&self, line: u32) -> Span {
        let end = Span::new(0, self.text.len()).end;
        let start_of = |line| self.line_starts.get(line).copied().unwrap_or(end);
        Span { start: start_of(line as usize), end: start_of(line as usize + 1) }
    }
}
