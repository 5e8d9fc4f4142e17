//! Parses what a text says about its figure: `title`, `ask`, `note` and `drag`.

use super::{
    cursor::Cursor,
    error::{Diagnostic, ParseError, set_once},
    problem::Problem,
};
use crate::timeline::{
    ast::figure::{Drag, Figure, Note},
    limits::DIAGNOSTICS_MAX,
    words::{PieceKind, SourceLine, is_label, quoted_text, spells},
};

/// The keywords that start a line about the figure. They aren't reserved: a client may have such a name.
const FIGURE_WORDS: [&str; 3] = ["title", "ask", "drag"];

pub(super) fn is_figure_line(cursor: &Cursor) -> bool {
    let rest = cursor.after_name();
    match cursor.peek_keyword(&FIGURE_WORDS).text {
        "title" | "ask" => rest.kind() == Some(PieceKind::Quoted),
        "drag" => spells(rest.peek().text, "nothing"),
        _ => false,
    }
}

/// `title "…"`, `ask "…"`, `drag nothing`
pub(super) fn parse_figure_line(
    cursor: &mut Cursor,
    figure: &mut Figure,
) -> Result<(), ParseError> {
    let keyword = cursor.accept(cursor.peek_keyword(&FIGURE_WORDS));
    cursor.skip_colon();

    match keyword.text {
        "title" => set_once(&mut figure.title, cursor.value(&[])?.to_owned(), keyword)?,
        "ask" => set_once(&mut figure.ask, cursor.value(&[])?.to_owned(), keyword)?,
        _ => {
            cursor.eat("nothing");
            set_once(&mut figure.drag, Drag::Nothing, keyword)?;
        }
    }

    figure.spans.push(keyword.span.to(cursor.end_of_last()));
    cursor.expect_end()
}

/// Takes each `note "…"` out of its line, so that no other parser has to know about notes. Without the
/// quotes, `note` is a name.
pub(super) fn take_notes(text: &str, lines: &mut [SourceLine], figure: &mut Figure) {
    for (number, line) in (0..).zip(lines) {
        while let Some((start, end)) = find_note(text, line) {
            let keyword = line.pieces[start].span;
            let remark = line.pieces[end].span;
            line.respell(keyword.to(line.pieces[end - 1].span), "note");
            line.pieces.drain(start..=end);

            let words = quoted_text(remark.of(text)).unwrap_or_default();
            figure.notes.push(Note { line: number, text: words.to_owned() });
            figure.spans.push(keyword.to(remark));
        }
    }
}

/// The places of a note's keyword and of its words, among the pieces of a line. A note needs a line that says
/// something else, too.
fn find_note(text: &str, line: &SourceLine) -> Option<(usize, usize)> {
    let word = |place: usize| line.pieces[place].span.of(text);
    for (end, piece) in line.pieces.iter().enumerate().skip(1) {
        if piece.kind != PieceKind::Quoted || quoted_text(word(end)).is_none() {
            continue;
        }
        let has_colon = end > 1 && spells(word(end - 1), ":");
        let start = end - 1 - usize::from(has_colon);
        let before = (0..start).map(word).filter(|word| !is_label(word) && !spells(word, ":"));
        let is_step = start > 0 && spells(word(0), "step");
        if spells(word(start), "note") && (before.count() > 1 || is_step) {
            return Some((start, end));
        }
    }
    None
}

/// A figure has one slider, so the first `drag` counts. Returns a warning about each further one.
pub(super) fn take_drag_marks(lines: &[SourceLine], figure: &mut Figure) -> Vec<Diagnostic> {
    let mut warnings = Vec::new();
    for (number, line) in (0..).zip(lines) {
        for mark in &*line.drag_marks.borrow() {
            figure.spans.push(mark.keyword);
            if figure.drag.is_none() {
                figure.drag = Some(Drag::Time(mark.time));
            } else if warnings.len() < DIAGNOSTICS_MAX {
                let twice = Problem::GivenTwice { word: "drag".into() };
                warnings.push(Diagnostic::new(twice, number, mark.keyword).into_warning());
            }
        }
    }
    warnings
}
