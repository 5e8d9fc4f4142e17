//! Reads over the punctuation that programmers type out of habit: `acquire();`, `if (granted)`, `worker A and B:`, and a
//! code fence. The formatter leaves it out.

use super::{detect::is_colon, outline::OUTER, statement::STATEMENTS};
use crate::timeline::{
    Diagnostic, Habit, Piece, PieceKind,
    ast::Span,
    words::{SourceLine, Word, find_keyword, spells},
};

/// Takes that punctuation out of the lines. Returns the first sign that can't be read over.
pub(super) fn read_over(text: &str, lines: &mut [SourceLine]) -> Option<Diagnostic> {
    let mut error = None;
    for (number, line) in (0..).zip(lines) {
        let first = line.pieces.first().map_or("", |piece| &text[piece.span.start as usize..]);
        if first.starts_with("```") || first.starts_with("~~~") {
            while !line.pieces.is_empty() {
                line.hide_piece(line.pieces.len() - 1, "");
            }
        }
        parentheses(text, line);
        let found = if spells(word(text, line, 0), "worker") { names(text, line) } else { None };
        if let Some((span, habit)) = signs(text, line).or(found).filter(|_| error.is_none()) {
            let at = Word { text: span.of(text), span, line: number };
            error = Some(Diagnostic::at(habit, at));
        }
    }
    error
}

/// Empty beyond the end of the line.
fn word<'t>(text: &'t str, line: &SourceLine, place: usize) -> &'t str {
    line.pieces.get(place).map_or("", |piece| piece.span.of(text))
}

/// One pair: the first that opens, and the last that closes.
fn parentheses(text: &str, line: &mut SourceLine) {
    let is = |sign| move |piece: &Piece| spells(piece.span.of(text), sign);
    if let (Some(open), Some(close)) =
        (line.pieces.iter().position(is("(")), line.pieces.iter().rposition(is(")")))
        && 0 < open
        && open < close
    {
        // After a condition, it does the colon's job.
        if spells(word(text, line, 0), "if")
            && !(close..line.pieces.len()).any(|place| is_colon(word(text, line, place)))
        {
            line.respell(line.pieces[close].span, ": ");
        } else {
            line.hide_piece(close, if is_colon(word(text, line, close + 1)) { "" } else { " " });
        }
        line.hide_piece(open, " ");
    }
}

/// Semicolons, unless a statement follows. Braces would say nothing reliable about the indentation.
fn signs(text: &str, line: &mut SourceLine) -> Option<(Span, Habit)> {
    let mut found = None;
    for place in (0..line.pieces.len()).rev() {
        let (span, next) = (line.pieces[place].span, word(text, line, place + 1));
        match find_keyword(span.of(text), &["{", "}", ";"]) {
            Some(";")
                if find_keyword(next, &STATEMENTS).or(find_keyword(next, &OUTER)).is_some() =>
            {
                found = Some((span, Habit::TwoStatements));
            }
            Some(";") if place > 0 => line.hide_piece(place, " "),
            Some("{" | "}") => found = Some((span, Habit::Braces)),
            _ => {}
        }
    }
    found
}

/// The `and` between the names of a `worker` line.
fn names(text: &str, line: &mut SourceLine) -> Option<(Span, Habit)> {
    let mut place = 1;
    while line.pieces.get(place).is_some_and(|piece| piece.kind != PieceKind::Mark) {
        let (span, name) = (line.pieces[place].span, word(text, line, place));
        let is_between = place > 1
            && line.pieces.get(place + 1).is_some_and(|next| next.kind == PieceKind::Word);
        let is_plain = |part: &str| !part.is_empty() && part.is_ascii();
        match find_keyword(name, &["or", "或", "and", "&", "&&", "和", "与"]).filter(|_| is_between)
        {
            Some("or" | "或") => return Some((span, Habit::EitherWorker)),
            Some(_) => line.hide_piece(
                place,
                if line.pieces[place - 1].kind == PieceKind::Comma { "" } else { "," },
            ),
            // Chinese has no spaces, so `A和B` is one piece.
            None => match name.split_once(['和', '与']) {
                Some((one, other)) if is_plain(one) && is_plain(other) => {
                    let (start, end) = (span.start as usize, span.end as usize);
                    line.respell(span, &[one, ", ", other].concat());
                    line.pieces[place].span = Span::new(start, start + one.len());
                    line.pieces.insert(
                        place + 1,
                        Piece { kind: PieceKind::Word, span: Span::new(end - other.len(), end) },
                    );
                    place += 1;
                }
                _ => place += 1,
            },
        }
    }
    None
}
