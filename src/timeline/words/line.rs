//! Groups the pieces of a text into lines.

use super::{
    edit::Edit,
    lexer::{Piece, PieceKind},
    span::Span,
};
use std::cell::{Cell, RefCell};

/// A word and its span. At the end of a line, its text is empty.
#[derive(Clone, Copy)]
pub(crate) struct Word<'t> {
    pub(crate) text: &'t str,
    pub(crate) span: Span,
    pub(crate) line: u32,
}

/// A time with `drag` behind it.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct DragMark {
    pub(crate) time: Span,
    pub(crate) keyword: Span,
}

/// One line of the text.
///
/// The grammar copies its cursor to look ahead, and all copies share the line. So what it notes here is in cells.
#[derive(Default)]
pub(crate) struct SourceLine {
    /// Its first byte.
    pub(crate) start: u32,
    /// Its pieces, without blanks and comments.
    pub(crate) pieces: Vec<Piece>,
    /// In text order: what turns each of its words into the plain spelling.
    pub(crate) respelled: RefCell<Vec<Edit>>,
    pub(crate) drag_marks: RefCell<Vec<DragMark>>,
    /// Whether one of its times is written in minutes or hours.
    pub(crate) has_minutes: Cell<bool>,
}

impl SourceLine {
    /// Notes that the pieces in this span mean this text.
    pub(crate) fn respell(&self, span: Span, text: &str) {
        let mut edits = self.respelled.borrow_mut();
        let place = edits.iter().take_while(|edit| edit.span.start <= span.start).count();
        edits.insert(place, Edit { span, text: text.to_owned() });
    }

    /// Hides a piece from the parser. In the plain spelling, this text takes its place.
    pub(crate) fn hide_piece(&mut self, place: usize, text: &str) {
        let piece = self.pieces.remove(place);
        self.respell(piece.span, text);
    }
}

pub(crate) fn source_lines(pieces: &[Piece]) -> Vec<SourceLine> {
    let mut lines = vec![SourceLine::default()];
    for piece in pieces {
        match piece.kind {
            PieceKind::Newline => {
                lines.push(SourceLine { start: piece.span.end, ..SourceLine::default() });
            }
            PieceKind::Space | PieceKind::Comment => {}
            _ => {
                if let Some(line) = lines.last_mut() {
                    line.pieces.push(*piece);
                }
            }
        }
    }
    lines
}
