//! Writes a text in the plain spelling of the language: `A: Pauses 1分30秒` becomes `A pause 90s`.
//!
//! Only the parser knows whether a word is a keyword or a name, so it notes an edit for each word that it has read as
//! another. Signs mean the same everywhere, and need no notes.

use super::{
    edit::Edit,
    lexer::{Piece, PieceKind, comment_text, is_newline, lex, quoted_text},
    spelling::fold,
};

/// Joins the pieces, with `gap` after each. The edits are in text order, and each replaces whole pieces.
pub(crate) fn apply_respellings(
    text: &str,
    pieces: &[Piece],
    mut edits: &[Edit],
    gap: &str,
) -> String {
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
pub(crate) fn plain_piece(kind: PieceKind, typed: &str) -> String {
    match kind {
        PieceKind::Space | PieceKind::Word => typed.to_owned(),
        PieceKind::Newline => "\n".to_owned(),
        PieceKind::Comma => ",".to_owned(),
        PieceKind::Comment => format!("#{}", comment_text(typed).unwrap_or_default()),
        PieceKind::Quoted => match quoted_text(typed) {
            Some(value) if !value.contains('"') => format!("\"{value}\""),
            _ => typed.to_owned(),
        },
        PieceKind::Arrow | PieceKind::Operator | PieceKind::Mark => match typed {
            "→" => "->".to_owned(),
            "≥" => ">=".to_owned(),
            "≤" => "<=".to_owned(),
            "≠" => "!=".to_owned(),
            _ => fold(typed),
        },
    }
}

/// The text with `\n` wherever the parser ends a line, for text fields and terminals, which know fewer line ends.
#[must_use]
pub fn with_plain_line_ends(text: &str) -> String {
    if !text.contains(|c| c != '\n' && is_newline(c)) {
        return text.to_owned();
    }
    let mut plain = String::with_capacity(text.len());
    for piece in lex(text) {
        plain += if piece.kind == PieceKind::Newline { "\n" } else { piece.span.of(text) };
    }
    plain
}
