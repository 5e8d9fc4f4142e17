//! Parses what a text says about its figure: `title`, `ask`, `note`, `caption`, `drag` and `now`.

use super::{
    cursor::Cursor,
    error::{Diagnostic, ParseError, set_once},
    habit::Habit,
    problem::Problem,
};
use crate::timeline::{
    ast::figure::{Caption, Drag, Figure, Note, Now},
    limits::{CAPTIONS_MAX, DIAGNOSTICS_MAX},
    words::{
        PieceKind, REMARKS, SourceLine, find_keyword, first_char, is_label, quoted_text, spells,
        unquoted,
    },
};
use std::collections::BTreeSet;

/// The keywords that start a line about the figure. They aren't reserved: a client may have such a name.
const FIGURE_WORDS: [&str; 4] = ["title", "ask", "drag", "now"];

pub(super) fn is_figure_line(cursor: &Cursor) -> bool {
    let rest = cursor.after_name();
    match cursor.peek_keyword(&FIGURE_WORDS).text {
        "title" | "ask" => rest.kind() == Some(PieceKind::Quoted),
        "drag" => spells(rest.peek().text, "nothing"),
        "now" => first_char(rest.peek().text).is_ascii_digit(),
        _ => false,
    }
}

/// `title "…"`, `ask "…"`, `drag nothing`, `now 12s`
pub(super) fn parse_figure_line(
    cursor: &mut Cursor,
    figure: &mut Figure,
) -> Result<(), ParseError> {
    let keyword = cursor.accept(cursor.peek_keyword(&FIGURE_WORDS));
    cursor.skip_colon();

    match keyword.text {
        "title" => set_once(&mut figure.title, cursor.value(&[])?.to_owned(), keyword)?,
        "ask" => set_once(&mut figure.ask, cursor.value(&[])?.to_owned(), keyword)?,
        "now" => {
            let now = Now { line: keyword.line, at: cursor.time("12s")?.value };
            set_once(&mut figure.now, now, keyword)?;
        }
        _ => {
            cursor.eat("nothing");
            set_once(&mut figure.drag, Drag::Nothing, keyword)?;
        }
    }

    figure.spans.push(keyword.span.to(cursor.end_of_last()));
    cursor.expect_end()
}

/// Takes each `note "…"` and `caption "…"` out of its line, so that no other parser has to know about them.
pub(super) fn take_remarks(text: &str, lines: &mut [SourceLine], figure: &mut Figure) {
    let peers = declared_peers(text, lines);
    for (number, line) in (0..).zip(lines) {
        while let Some(Remark { keyword, start, end }) = find_remark(text, line, &peers) {
            let first = line.pieces[start].span;
            let quoted = line.pieces[end].span;
            line.respell(first.to(line.pieces[end - 1].span), keyword);
            line.pieces.drain(start..=end);

            let span = first.to(quoted);
            let words = quoted_text(quoted.of(text)).unwrap_or_default().to_owned();
            if keyword == "note" {
                figure.notes.push(Note { line: number, text: words });
            } else {
                figure.captions.push(Caption { line: number, text: words, span });
            }
            figure.spans.push(span);
        }
    }
}

/// A note or a caption, among the pieces of its line.
struct Remark {
    keyword: &'static str,
    /// The place of its keyword.
    start: usize,
    /// The place of its words.
    end: usize,
}

/// The first remark of a line. A remark needs a line that says something else, too.
fn find_remark(text: &str, line: &SourceLine, peers: &BTreeSet<&str>) -> Option<Remark> {
    let word = |place: usize| line.pieces[place].span.of(text);
    for (end, piece) in line.pieces.iter().enumerate().skip(1) {
        if piece.kind != PieceKind::Quoted || quoted_text(word(end)).is_none() {
            continue;
        }
        let has_colon = end > 1 && spells(word(end - 1), ":");
        let start = end - 1 - usize::from(has_colon);
        let Some(keyword) = find_keyword(word(start), &REMARKS) else { continue };

        // `A partition from caption "the store"` cuts A off from two peers, as it did before there were captions.
        let lists_peers = keyword == "caption"
            && peers.contains(word(start))
            && peers.contains(unquoted(word(end)))
            && (0..start).any(|place| spells(word(place), "partition"));
        let before = (0..start).map(word).filter(|word| !is_label(word) && !spells(word, ":"));
        let is_step = start > 0 && spells(word(0), "step");
        if !lists_peers && (before.count() > 1 || is_step) {
            return Some(Remark { keyword, start, end });
        }
    }
    None
}

/// The names of the locks and the stores, without quotes.
fn declared_peers<'t>(text: &'t str, lines: &[SourceLine]) -> BTreeSet<&'t str> {
    let mut peers = BTreeSet::new();
    for line in lines {
        let mut words = line.pieces.iter().map(|piece| piece.span.of(text));
        if words.next().is_some_and(|first| find_keyword(first, &["lock", "store"]).is_some()) {
            peers.extend(words.find(|word| !spells(word, ":")).map(unquoted));
        }
    }
    peers
}

/// The errors of the captions that can't be steps. `steps` are the numbers of the lines with a statement or an `expect`, in order.
pub(super) fn caption_errors(captions: &[Caption], steps: &[u32]) -> Vec<Diagnostic> {
    let mut errors = Vec::new();
    for (place, caption) in captions.iter().enumerate().take(CAPTIONS_MAX + 1) {
        let problem = if place == CAPTIONS_MAX {
            Habit::TooManyCaptions { most: CAPTIONS_MAX }.into()
        } else if steps.binary_search(&caption.line).is_err() {
            Habit::CaptionWithoutEvent.into()
        } else if place > 0 && captions[place - 1].line == caption.line {
            Problem::GivenTwice { word: "caption".into() }
        } else if caption.text.trim().is_empty() {
            Habit::EmptyCaption.into()
        } else {
            continue;
        };
        errors.push(Diagnostic::new(problem, caption.line, caption.span));
    }
    errors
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
