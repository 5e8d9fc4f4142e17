//! Compares texts by their lines and words, as the parser splits them.

use fencelab::{
    program::Document,
    timeline::{Parsed, Piece, PieceKind, ast::Span, parse},
};

/// The lines of a text, numbered as in its diagnostics.
pub fn lines(parsed: &Parsed) -> impl Iterator<Item = &str> {
    pieces(parsed).map(|line| {
        let span = line.first().zip(line.last()).map(|(first, last)| first.span.to(last.span));
        span.unwrap_or(Span::default()).of(parsed.text())
    })
}

fn pieces(parsed: &Parsed) -> impl Iterator<Item = &[Piece]> {
    parsed.pieces.split(|it| it.kind == PieceKind::Newline)
}

/// The words of each line that has any, without comments, and with the signs of a Chinese keyboard in ASCII.
pub fn words(text: &str) -> Vec<Vec<String>> {
    let word = |piece: &Piece| match (piece.kind, piece.span.of(text)) {
        (PieceKind::Space | PieceKind::Comment, _) => None,
        (PieceKind::Arrow, _) => Some("->".to_owned()),
        (PieceKind::Comma, _) => Some(",".to_owned()),
        (PieceKind::Operator, it) => {
            Some(it.replace('＝', "=").replace('＞', ">").replace('≥', ">="))
        }
        (_, it) => Some(it.to_owned()),
    };
    let parsed = parse(text);
    let lines = pieces(&parsed).map(|line| line.iter().filter_map(word).collect::<Vec<_>>());
    lines.filter(|it| !it.is_empty()).collect()
}

/// Whether two texts differ only in spacing and comments.
pub fn is_same(one: &str, other: &str) -> bool {
    // A program's indentation has a meaning, and formatting keeps that.
    let indents = |text| -> Vec<usize> {
        let formatted = Document::format(text);
        let lines = formatted.lines().filter(|it| !words(it).is_empty());
        lines.map(|it| it.len() - it.trim_start().len()).collect()
    };
    words(one) == words(other) && indents(one) == indents(other)
}

/// A text as a browser's text field has it, which is what the page grades.
pub fn unix(text: &str) -> String {
    text.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n")
}
