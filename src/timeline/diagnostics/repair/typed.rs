//! The words of each line, as they were typed.

use crate::timeline::{
    grammar::{Diagnostic, Parsed, Severity},
    words::{
        PieceKind, REMARKS, Span, find_keyword, first_char, is_label, is_like_a_unit, source_lines,
        spells, unquoted,
    },
};

/// A piece that isn't a blank or a comment.
#[derive(Clone, Copy)]
pub(super) struct TypedWord<'t> {
    pub(super) kind: PieceKind,
    pub(super) text: &'t str,
    pub(super) span: Span,
}

impl TypedWord<'_> {
    pub(super) fn spells(&self, keyword: &str) -> bool {
        spells(self.text, keyword)
    }

    pub(super) fn is_any(&self, keywords: &[&str]) -> bool {
        find_keyword(self.text, keywords).is_some()
    }

    /// Whether it's `note` or `caption`.
    pub(super) fn is_remark(&self) -> bool {
        self.is_any(&REMARKS)
    }

    /// Whether it's one of these names, with or without quotes.
    pub(super) fn is_among(&self, names: &[String]) -> bool {
        names.iter().any(|name| name == unquoted(self.text))
    }

    pub(super) fn is_number(&self) -> bool {
        !self.text.is_empty() && self.text.bytes().all(|byte| byte.is_ascii_digit())
    }

    /// Whether it's a word that doesn't start as a number or a time does.
    pub(super) fn is_plain(&self) -> bool {
        self.kind == PieceKind::Word
            && !matches!(first_char(self.text), '0'..='9' | '+' | '-' | '.')
    }
}

pub(super) struct TypedLine<'t> {
    /// From 0.
    pub(super) number: u32,
    pub(super) label: Option<TypedWord<'t>>,
    /// What follows the label and its colon.
    pub(super) words: Vec<TypedWord<'t>>,
    /// Where the parser has stopped.
    pub(super) error: Option<&'t Diagnostic>,
}

impl<'t> TypedLine<'t> {
    /// No statement has more words, and a crafted line must not make a repair slow.
    pub(super) const WORDS_MAX: usize = 64;

    /// The words before the line's remarks and expectations.
    pub(super) fn statement(&self) -> &[TypedWord<'t>] {
        let is_own = |word: &&TypedWord| word.kind != PieceKind::Arrow && !word.is_remark();
        &self.words[..self.words.iter().take(Self::WORDS_MAX).take_while(is_own).count()]
    }

    /// Whether the statement has this keyword, other than as a name.
    pub(super) fn has(&self, keyword: &str) -> bool {
        let words = self.statement();
        let Some(place) = words.iter().position(|word| word.spells(keyword)) else { return false };
        !words[..place]
            .last()
            .is_some_and(|word| word.is_any(&["task", "row", "to", "lock", "store"]))
    }
}

/// The lines that have more than a comment.
pub(super) fn typed_lines(parsed: &Parsed) -> Vec<TypedLine<'_>> {
    let mut errors =
        parsed.diagnostics.iter().filter(|found| found.severity == Severity::Error).peekable();
    let mut all = Vec::new();
    for (number, line) in (0..).zip(source_lines(&parsed.pieces)) {
        let mut words = Vec::new();
        for piece in line.pieces {
            let text = piece.span.of(parsed.text());
            words.push(TypedWord { kind: piece.kind, text, span: piece.span });
        }
        let Some(first) = words.first() else { continue };
        let label = is_label(first.text).then(|| take_label(&mut words, parsed.text()));
        if label.is_some() && words.first().is_some_and(|word| word.spells(":")) {
            words.remove(0);
        }
        while errors.next_if(|error| error.line < number).is_some() {}
        let error = errors.next_if(|error| error.line == number);
        all.push(TypedLine { number, label, words, error });
    }
    all
}

/// Takes the first word, and the further words of a time such as `1 min 30 sec`.
fn take_label<'t>(words: &mut Vec<TypedWord<'t>>, text: &'t str) -> TypedWord<'t> {
    let goes_on = |pair: &&[TypedWord]| {
        let needs_unit = pair[0].text.ends_with(|c: char| c.is_ascii_digit());
        needs_unit && is_like_a_unit(pair[1].text) || first_char(pair[1].text).is_ascii_digit()
    };
    let length = 1 + words.windows(2).take_while(goes_on).count();
    let span = span_of(&words[..length]);
    words.drain(..length);
    TypedWord { kind: PieceKind::Word, text: span.of(text), span }
}

/// From the first of these words to the last. Empty if there are none.
pub(super) fn span_of(words: &[TypedWord]) -> Span {
    match words {
        [] => Span::default(),
        [first, ..] => first.span.to(words[words.len() - 1].span),
    }
}

/// The words behind a leading colon, or all of them if there's none.
pub(super) fn after_colon<'w>(words: &'w [TypedWord<'w>]) -> &'w [TypedWord<'w>] {
    if words.first().is_some_and(|word| word.spells(":")) { &words[1..] } else { words }
}

/// The words without the expectations that follow them.
pub(super) fn before_arrow<'w>(words: &'w [TypedWord<'w>]) -> &'w [TypedWord<'w>] {
    let length = words.iter().take_while(|word| word.kind != PieceKind::Arrow).count();
    &words[..length]
}

/// The place right behind these words.
pub(super) fn end_of(words: &[TypedWord]) -> Span {
    let end = span_of(words).end;
    Span { start: end, end }
}

/// Any words as a value, which can't have straight quotes in it.
pub(super) fn in_quotes(words: &str) -> String {
    format!("\"{}\"", words.trim().trim_matches('"').replace('"', "'"))
}
