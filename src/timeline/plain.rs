//! Writes a text in the plain spelling of the language: `A: Pauses 1分30秒` becomes `A pause 90s`.
//!
//! Only the parser knows whether a word is a keyword or a name, so it notes an edit for each word that it has read as
//! another. Signs mean the same everywhere, and need no notes.

use super::{
    ast::Span,
    edit::Edit,
    lex::{self, Piece, PieceKind},
    spelling::folded,
};
use std::cell::RefCell;

/// Adds an edit to those of a line, in text order.
pub(super) fn note(edits: &RefCell<Vec<Edit>>, span: Span, text: &str) {
    let mut edits = edits.borrow_mut();
    let place = edits.iter().take_while(|edit| edit.span.start <= span.start).count();
    edits.insert(place, Edit { span, text: text.to_owned() });
}

/// Joins the pieces, with `gap` after each. The edits are in text order, and each replaces whole pieces.
pub(super) fn respell(text: &str, pieces: &[Piece], mut edits: &[Edit], gap: &str) -> String {
    let mut plain = String::new();
    for piece in pieces {
        while let [edit, rest @ ..] = edits
            && edit.span.end <= piece.span.start
        {
            edits = rest;
        }
        match edits.first() {
            Some(edit) if edit.span.start < piece.span.start => continue,
            Some(edit) if edit.span.start == piece.span.start => plain += &edit.text,
            _ => plain += &plain_piece(piece.kind, piece.span.of(text)),
        }
        plain += gap;
    }
    plain
}

/// One piece with ASCII signs.
pub(super) fn plain_piece(kind: PieceKind, typed: &str) -> String {
    match (kind, typed) {
        (PieceKind::Space | PieceKind::Word, _) => typed,
        (PieceKind::Newline, _) => "\n",
        (PieceKind::Comment, _) => return ["#", lex::comment(typed).unwrap_or_default()].concat(),
        (PieceKind::Quoted, _) => match lex::inside(typed).filter(|it| !it.contains('"')) {
            Some(value) => return ["\"", value, "\""].concat(),
            None => typed,
        },
        (PieceKind::Comma, _) => ",",
        (_, "→") => "->",
        (_, "≥") => ">=",
        (_, "≤") => "<=",
        (_, "≠") => "!=",
        (PieceKind::Arrow | PieceKind::Operator | PieceKind::Mark, _) => return folded(typed),
    }
    .to_owned()
}

/// The text with `\n` wherever the parser ends a line, for text fields and terminals, which know fewer line ends.
#[must_use]
pub fn with_plain_line_ends(text: &str) -> String {
    if !text.contains(|c| c != '\n' && lex::is_newline(c)) {
        return text.to_owned();
    }
    let mut plain = String::with_capacity(text.len());
    for piece in lex::pieces(text) {
        plain += if piece.kind == PieceKind::Newline { "\n" } else { piece.span.of(text) };
    }
    plain
}
