//! Completes words in a timeline.
//!
//! The parser itself provides the words: it parses the line up to the caret and records what it
//! looks for at the end.

use crate::{
    ids::Cast,
    timeline::{
        diagnostics::parse,
        grammar::{Candidate, CompletionRecorder, NameKind, Parser, size_error},
        words::{
            Edit, Piece, PieceKind, SourceLine, Span, fold, is_like_a_keyword, lex, source_lines,
            spell_names,
        },
    },
};

/// The maximum number of words offered: as many as there are client actions.
pub const WORDS_MAX: usize = 17;

/// The words that could go at a position.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Completion {
    /// The span they would replace: the word at that position, or nothing.
    pub span: Span,
    /// The words, at least one, the likeliest first.
    pub words: Vec<String>,
}

/// Completes the word at this byte offset. `None` if nothing can go there, in comments and values,
/// and inside a character.
#[must_use]
pub fn complete(text: &str, caret: u32) -> Option<Completion> {
    let of_story = complete_with_parser(text, caret, |lines, recorder| {
        let mut parser = Parser::new(text);
        parser.parse_timeline(lines, Some(recorder));
        parser.names.cast
    });
    let Some(of_figure) = figure_words(text, caret) else { return of_story };
    let mut words = of_story.map_or_else(Vec::new, |completion| completion.words);
    words.extend(of_figure.words);
    words.truncate(WORDS_MAX);
    Some(Completion { span: of_figure.span, words })
}

/// The words about the figure that the reader has begun to type. Each is also a valid name, so the parser doesn't look
/// for them. We put each one in, and see whether the parser takes it as a part of the figure.
fn figure_words(text: &str, caret: u32) -> Option<Completion> {
    const CANDIDATES: [&str; 5] =
        ["title \"…\"", "ask \"…\"", "note \"…\"", "caption \"…\"", "drag"];
    text.get(..caret as usize)?;
    let span = word_at(&lex(text), caret).filter(|span| span.start < caret)?;
    let begun = text.get(span.start as usize..caret as usize)?;
    let mut words = matching_prefix(CANDIDATES.map(str::to_owned).into(), begun, span.of(text));
    words.retain(|word| {
        let parsed = parse(&Edit { span, text: word.clone() }.apply(text));
        let is_taken = parsed.figure().spans.iter().any(|taken| taken.start == span.start);
        is_taken && !parsed.has_error(parsed.line_of(span.start))
    });
    (!words.is_empty()).then_some(Completion { span, words })
}

/// Like [`complete`], with any parser that fills the recorder and returns the text's names.
pub(crate) fn complete_with_parser(
    text: &str,
    caret: u32,
    parse_lines: impl FnOnce(&mut [SourceLine], &CompletionRecorder) -> Cast,
) -> Option<Completion> {
    if !text.is_char_boundary(caret as usize) {
        return None;
    }
    let pieces = lex(text);
    let span = word_at(&pieces, caret)?;
    let mut lines = source_lines(&pieces);
    if size_error(text, &lines).is_some() {
        return None;
    }

    // With the line cut off before the word, the parser looks for what could go there.
    let line = lines.iter().rposition(|line| line.start <= span.start)?;
    lines[line].pieces.retain(|piece| piece.span.end <= span.start);
    let recorder = CompletionRecorder::new(u32::try_from(line).ok()?);
    let cast = parse_lines(&mut lines, &recorder);

    let mut words = Vec::new();
    for candidate in recorder.into_candidates() {
        match candidate {
            Candidate::Word(word) => words.push(word),
            Candidate::Names(kind) => words.extend(names_of_kind(kind, &cast)),
        }
    }

    let begun = text.get(span.start as usize..caret as usize)?;
    let words = matching_prefix(words, begun, span.of(text));
    (!words.is_empty()).then_some(Completion { span, words })
}

fn names_of_kind(kind: NameKind, cast: &Cast) -> Vec<String> {
    match kind {
        NameKind::Client => spell_names(&cast.clients),
        NameKind::Lock => spell_names(&cast.locks),
        NameKind::Store => spell_names(&cast.stores),
        NameKind::Task => spell_names(&cast.tasks),
        // Row 0 is the default and has no name.
        NameKind::Row => spell_names(cast.rows.get(1..).unwrap_or_default()),
        NameKind::Subject => {
            let mut names = spell_names(&cast.clients);
            names.retain(|name| !is_like_a_keyword(name));
            names.extend(spell_names(&cast.locks));
            names.extend(spell_names(&cast.stores));
            names
        }
    }
}

/// The word around, before or after a position, or the empty span between words.
fn word_at(pieces: &[Piece], caret: u32) -> Option<Span> {
    let after = pieces.partition_point(|piece| piece.span.end <= caret);
    let before = after.checked_sub(1).and_then(|place| pieces.get(place));
    // The piece that the position is in or at the start of.
    let here = pieces.get(after);
    if let Some(piece) = here.filter(|piece| piece.span.start < caret) {
        return match piece.kind {
            PieceKind::Word => Some(piece.span),
            PieceKind::Space => Some(Span { start: caret, end: caret }),
            _ => None,
        };
    }

    match before.map(|piece| (piece.kind, piece.span)) {
        Some((PieceKind::Word, span)) => return Some(span),
        Some((PieceKind::Comment | PieceKind::Quoted, _)) => return None,
        _ => {}
    }

    let word = here.filter(|piece| piece.kind == PieceKind::Word);
    Some(word.map_or(Span { start: caret, end: caret }, |piece| piece.span))
}

/// The words that start with what is already typed, except the word that is already there.
fn matching_prefix(words: Vec<String>, begun: &str, there: &str) -> Vec<String> {
    let begun = fold(begun);
    let mut fitting: Vec<String> = Vec::new();
    for word in words {
        let fits = word != there && fold(&word).starts_with(&begun);
        if fits && fitting.len() < WORDS_MAX && !fitting.contains(&word) {
            fitting.push(word);
        }
    }
    fitting
}
