//! The error for a word that is no setting of a header line.

use crate::timeline::{
    grammar::{
        cursor::Cursor,
        error::{ParseError, error_at},
        problem::Problem,
    },
    words::PieceKind,
};

pub(super) fn setting_error(cursor: &Cursor, known: &[&str]) -> ParseError {
    if cursor.at_punctuation() {
        return cursor.stray_piece();
    }
    match cursor.kind() {
        // Header lines can't have expectations.
        Some(PieceKind::Arrow) => {
            let word = "->".into();
            let known = known.join(", ").into();
            error_at(Problem::UnknownSetting { word, known }, cursor.peek())
        }
        _ => cursor.unknown_setting(known),
    }
}
