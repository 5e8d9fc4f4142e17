//! Puts the canonical spaces between the words of one line.

use super::{
    keywords::REMARKS,
    lexer::{PieceKind, lex},
    names::is_ordinal,
};

const HEADER_SETTINGS: [&str; 18] = [
    "on",
    "lease",
    "tokens",
    "bits",
    "minted",
    "lock-delay",
    "queue",
    "reentry",
    "regrant",
    "half",
    "accepts",
    "watermark",
    "rows",
    "keeps",
    "gap",
    "forwards",
    "clock",
    "rate",
];

/// One line with canonical spacing, and without indentation.
pub(crate) fn format_line(line: &str) -> String {
    LineLayout::new(line).laid_out(0)
}

/// The pieces of a line, without blanks.
pub(crate) struct LineLayout<'t> {
    words: Vec<(PieceKind, &'t str)>,
}

impl<'t> LineLayout<'t> {
    pub(crate) fn new(line: &'t str) -> Self {
        let solid = lex(line).into_iter().filter(|piece| piece.kind != PieceKind::Space);
        Self { words: solid.map(|piece| (piece.kind, piece.span.of(line).trim_end())).collect() }
    }

    /// The label, if the line starts with one.
    pub(crate) fn label(&self) -> Option<&str> {
        let (kind, word) = *self.words.first()?;
        let timed = word.starts_with(|c: char| c.is_ascii_digit() || c == '+');
        (kind == PieceKind::Word && (timed || is_ordinal(word))).then_some(word)
    }

    fn is_header(&self) -> bool {
        let headers = ["lock", "store", "client", "step", "expect"];
        let is_about_figure = matches!(
            self.words[..],
            [(_, "title" | "ask"), (PieceKind::Quoted, _), ..] | [(_, "drag"), (_, "nothing"), ..]
        );
        let is_now = matches!(self.words[..], [(_, "now"), (_, time), ..] if time.starts_with(|c: char| c.is_ascii_digit()));
        is_about_figure
            || is_now
            || self.words.first().is_some_and(|(_, word)| headers.contains(word))
    }

    /// The position of the first word of a statement. Statements without a label align with those
    /// that have one.
    fn in_column(&self) -> Option<usize> {
        let place = usize::from(self.label().is_some());
        let (kind, _) = self.words.get(place)?;
        (*kind != PieceKind::Comment && !self.is_header()).then_some(place)
    }

    /// The line, with its statement starting in this column.
    pub(crate) fn laid_out(&self, column: usize) -> String {
        let in_column = self.in_column();
        let mut out = String::new();
        // `token=41` behind an arrow has no spaces; `S = "x"` and `token = holder` do.
        let mut is_tight = false;
        for (place, &(kind, word)) in self.words.iter().enumerate() {
            let least = usize::from(place > 0);
            let blanks = match in_column {
                Some(first) if first == place => {
                    column.saturating_sub(out.chars().count()).max(least)
                }
                _ if place == 0 => 0,
                _ => self.blanks_before(place, is_tight),
            };
            out.push_str(&" ".repeat(blanks));
            out.push_str(word);
            is_tight |= kind == PieceKind::Arrow;
        }
        out
    }

    fn blanks_before(&self, place: usize, is_tight: bool) -> usize {
        let (kind, word) = self.words[place];
        let (_, before) = self.words[place - 1];
        match kind {
            PieceKind::Comment => 2,
            PieceKind::Comma | PieceKind::Mark => 0,
            _ if is_tight && (word == "=" || before == "=") => 0,
            _ if REMARKS.contains(&word)
                && matches!(self.words.get(place + 1), Some((PieceKind::Quoted, _))) =>
            {
                2
            }
            // Two spaces separate the parts of a header line.
            _ if self.is_header() && HEADER_SETTINGS.contains(&word) => 2,
            _ => 1,
        }
    }
}
