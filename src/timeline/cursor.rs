//! Reads the words of one line from left to right, and reports a diagnostic where it stops.

use super::{
    ast::{Span, Spanned},
    diagnostic::{Diagnostic, Quote},
    lex::{self, Piece, PieceKind, narrow},
    names::{is_name, unreadable},
    problem::Problem,
    suggest::{self, nearest},
    wanted::Wanted,
};
use crate::time::{Ms, MsError};
use std::str::FromStr;

/// Why a line couldn't be parsed.
pub(crate) enum Unreadable {
    /// For the reason in this diagnostic.
    Because(Box<Diagnostic>),
    /// For a reason that an earlier diagnostic has already reported.
    AlreadyTold,
}

impl From<Diagnostic> for Unreadable {
    fn from(diagnostic: Diagnostic) -> Self {
        Self::Because(Box::new(diagnostic))
    }
}

/// A word and its span. At the end of a line, its text is empty.
#[derive(Clone, Copy)]
pub(crate) struct Word<'t> {
    pub(crate) text: &'t str,
    pub(crate) span: Span,
    pub(crate) line: u32,
}

/// The words of one line, from left to right.
#[derive(Clone, Copy)]
pub(crate) struct Cursor<'t> {
    text: &'t str,
    /// Without blanks and comments.
    pieces: &'t [Piece],
    line: u32,
    /// Where the last word ended.
    end: u32,
    /// Records what could go at the end of the line, if that's needed for a completion.
    wanted: Option<&'t Wanted>,
}

impl<'t> Cursor<'t> {
    /// Starts at the beginning of a line, at byte `start`.
    pub(crate) fn new(text: &'t str, pieces: &'t [Piece], line: u32, start: u32) -> Self {
        Self { text, pieces, line, end: start, wanted: None }
    }

    /// The same line, parsed to record the completions at its end.
    pub(crate) fn asking(self, wanted: Option<&'t Wanted>) -> Self {
        Self { wanted, ..self }
    }

    /// Whether this line is parsed for a completion.
    pub(crate) fn is_asked(&self) -> bool {
        self.wanted.is_some()
    }

    /// The recorder of completions, if the end of the line is reached.
    fn asked(&self) -> Option<&'t Wanted> {
        self.wanted.filter(|_| self.is_done())
    }

    /// Offers these words as completions at the end of the line.
    pub(crate) fn complete_with(&self, words: &[&str]) {
        if let Some(wanted) = self.asked() {
            words.iter().for_each(|word| wanted.word(word));
        }
    }

    /// Offers all names of this kind as completions at the end of the line.
    pub(super) fn complete_with_names(&self, what: &'static str) {
        if let Some(wanted) = self.asked() {
            wanted.names(what);
        }
    }

    /// Whether there's more to read. At the end of the line, offers those `words` that aren't
    /// `taken` yet.
    pub(super) fn goes_on(&self, words: &[&str], taken: &[&str]) -> bool {
        if let Some(wanted) = self.asked() {
            words.iter().filter(|word| !taken.contains(word)).for_each(|word| wanted.word(word));
        }
        !self.is_done()
    }

    /// The end of the last word taken, as an empty span.
    pub(crate) fn end_of_last(&self) -> Span {
        Span { start: self.end, end: self.end }
    }

    /// Whether the end of the line is reached.
    pub(crate) fn is_done(&self) -> bool {
        self.pieces.is_empty()
    }

    pub(crate) fn kind(&self) -> Option<PieceKind> {
        self.pieces.first().map(|piece| piece.kind)
    }

    /// Returns the next word without taking it.
    pub(crate) fn here(&self) -> Word<'t> {
        let span = self.pieces.first().map_or(Span { start: self.end, end: self.end }, |p| p.span);
        Word { text: span.of(self.text), span, line: self.line }
    }

    /// Takes the next word.
    pub(crate) fn take(&mut self) -> Word<'t> {
        let word = self.here();
        if let Some((first, rest)) = self.pieces.split_first() {
            (self.pieces, self.end) = (rest, first.span.end);
        }
        word
    }

    /// Whether the next word is this one.
    pub(super) fn sees(&self, word: &str) -> bool {
        self.complete_with(&[word]);
        !self.is_done() && self.here().text == word
    }

    /// Takes the next word if it is this one.
    pub(crate) fn eat(&mut self, word: &str) -> bool {
        let is_it = self.sees(word);
        if is_it {
            self.take();
        }
        is_it
    }

    /// Takes the next piece if it is of this kind.
    pub(crate) fn eat_kind(&mut self, kind: PieceKind) -> bool {
        let is_it = self.kind() == Some(kind);
        if is_it {
            self.take();
        }
        is_it
    }

    /// Takes `=`. If it's missing, the diagnostic shows `example`, and its fix inserts `equals`.
    pub(super) fn equals(&mut self, equals: &str, example: &str) -> Result<(), Unreadable> {
        let here = self.here();
        self.complete_with(&["="]);
        if matches!(here.text, "=" | "＝") {
            self.take();
            return Ok(());
        }
        let missing = Diagnostic::new(
            Problem::MissingEquals { example: example.into() },
            here.line,
            here.span,
        );
        let gap = Span { start: self.end, end: here.span.start };
        Err(match self.kind() {
            Some(PieceKind::Word | PieceKind::Quoted) => missing.with_fix(gap, equals).into(),
            Some(PieceKind::Operator | PieceKind::Mark) => missing.with_fix(here.span, "=").into(),
            _ => missing.into(),
        })
    }

    /// Takes a name and offers the known ones as completions; `what` is its kind.
    pub(super) fn name(&mut self, what: &'static str) -> Result<Word<'t>, Unreadable> {
        self.complete_with_names(what);
        self.new_name(what)
    }

    /// Takes a name without offering completions; `what` is its kind.
    pub(crate) fn new_name(&mut self, what: &'static str) -> Result<Word<'t>, Unreadable> {
        let here = self.here();
        if self.kind() == Some(PieceKind::Word) {
            return Ok(self.take());
        }
        let missing = Diagnostic::new(Problem::MissingName { kind: what }, here.line, here.span);
        let inner = lex::inside(here.text).filter(|inner| is_name(inner)).map(str::to_owned);
        Err(missing.with_fix_if_any(here.span, inner).into())
    }

    /// Takes a timestamp or duration. If it's missing, the diagnostic shows `example`.
    pub(super) fn time(&mut self, example: &'static str) -> Result<Spanned<Ms>, Unreadable> {
        let word = self.here();
        // The time in `lease 10s` or `lease=10s`.
        self.complete_with(&[example.rsplit([' ', '=']).next().unwrap_or(example)]);
        if self.kind() != Some(PieceKind::Word) {
            return Err(unreadable(Problem::MissingDuration { example }, word));
        }
        let value = time_of(word).map_err(|unreadable| self.unit_apart().unwrap_or(unreadable))?;
        self.take();
        Ok(Spanned { value, span: word.span })
    }

    /// `30 s`: a space before the unit.
    fn unit_apart(&self) -> Option<Unreadable> {
        let [number, unit, ..] = self.pieces else { return None };
        let (number, unit) = (number.span, unit.span);
        let meant = suggest::time(&[number.of(self.text), unit.of(self.text)].concat())?;
        let problem = Problem::NoUnit { number: number.of(self.text).into() };
        let no_unit = Diagnostic::new(problem, self.line, number);
        let is_number = suggest::time_without_unit(number.of(self.text)).is_some();
        is_number.then(|| no_unit.with_fix(number.to(unit), meant).into())
    }

    /// Takes a 64-bit integer.
    pub(super) fn number(&mut self) -> Result<u64, Unreadable> {
        self.up_to(u64::MAX)
    }

    /// Takes a 32-bit integer.
    pub(super) fn count(&mut self) -> Result<u32, Unreadable> {
        self.up_to(u32::MAX)
    }

    /// Takes a number with a sign, such as `-1` or `+5`, if that's next.
    pub(super) fn signed(&mut self) -> Result<Option<i32>, Unreadable> {
        let word = self.here();
        let plain = narrow(word.text).replace('−', "-");
        if !plain.strip_prefix(['+', '-']).is_some_and(is_digits) {
            return Ok(None);
        }
        let too_large = |_| {
            let (number, most) = (word.text.into(), i32::MAX.to_string());
            unreadable(Problem::NumberTooLarge { number, most }, word)
        };
        let number = plain.parse().map_err(too_large)?;
        self.take();
        Ok(Some(number))
    }

    /// Takes a number from 1 to `most`.
    pub(crate) fn one_to(&mut self, most: u32) -> Result<u32, Unreadable> {
        let word = self.here();
        let problem = match self.count()? {
            0 => Problem::BadNumber { word: word.text.into() },
            number if number <= most => return Ok(number),
            _ => Problem::NumberTooLarge { number: word.text.into(), most: most.to_string() },
        };
        Err(unreadable(problem, word))
    }

    fn up_to<T: FromStr + ToString>(&mut self, most: T) -> Result<T, Unreadable> {
        let word = self.here();
        if !is_digits(word.text) {
            let problem = Problem::BadNumber { word: word.text.into() };
            let bad = Diagnostic::new(problem, word.line, word.span);
            let plain = Some(narrow(word.text)).filter(|plain| is_digits(plain));
            return Err(bad.with_fix_if_any(word.span, plain).into());
        }
        let too_large = |_| {
            let (number, most) = (word.text.into(), most.to_string());
            unreadable(Problem::NumberTooLarge { number, most }, word)
        };
        let number = word.text.parse().map_err(too_large)?;
        self.take();
        Ok(number)
    }

    /// Takes a quoted value and returns the text between the quotes. If there's a word of `known`
    /// instead, the value is missing; any other word is a value without quotes.
    pub(super) fn value(&mut self, known: &[&str]) -> Result<&'t str, Unreadable> {
        let word = self.here();
        self.complete_with(&["\"x\""]);
        if self.kind() != Some(PieceKind::Quoted) {
            return Err(self.missing_value(word, known));
        }
        let straight = word.text.strip_prefix('"').and_then(|rest| rest.strip_suffix('"'));
        let value = straight.ok_or_else(|| badly_quoted(word))?;
        self.take();
        Ok(value)
    }

    fn missing_value(&self, word: Word, known: &[&str]) -> Unreadable {
        let is_value = self.kind() == Some(PieceKind::Word) && !known.contains(&word.text);
        if !is_value {
            return unreadable(Problem::MissingValue, word);
        }
        let unquoted = Diagnostic::new(Problem::WrongQuotes, word.line, word.span);
        unquoted.with_fix(word.span, format!("\"{}\"", word.text.trim_end_matches('”'))).into()
    }

    /// Checks that nothing is left on the line.
    pub(crate) fn done(&self) -> Result<(), Unreadable> {
        let Some(last) = self.pieces.last() else { return Ok(()) };
        let here = self.here();
        let rest = here.span.to(last.span);
        let problem = Problem::Leftover { text: rest.of(self.text).into() };
        let leftover = Diagnostic::new(problem, here.line, rest);
        Err(match here.text {
            // A comment as in other languages.
            "//" => leftover.with_fix(here.span, "#"),
            _ => leftover.with_fix(Span { start: self.end, end: rest.end }, ""),
        }
        .into())
    }

    /// The diagnostic for a piece that doesn't belong here. Its fix removes the piece.
    pub(crate) fn stray(&self) -> Unreadable {
        let here = self.here();
        let problem = Problem::Leftover { text: here.text.into() };
        let stray = Diagnostic::new(problem, here.line, here.span);
        if here.text == "//" {
            return stray.with_fix(here.span, "#").into();
        }
        let Some(next) = self.pieces.get(1) else {
            return stray.with_fix(Span { start: self.end, end: here.span.end }, "").into();
        };
        // The fix leaves exactly the space needed between the neighbours.
        let before = self.text.get(..here.span.start as usize).unwrap_or_default();
        let is_apart = before.chars().next_back().is_none_or(char::is_whitespace);
        let gap = Span { end: next.span.start, ..here.span };
        stray.with_fix(gap, if is_apart { "" } else { " " }).into()
    }

    /// Whether the next piece is punctuation.
    pub(crate) fn is_punctuation(&self) -> bool {
        matches!(self.kind(), Some(PieceKind::Mark | PieceKind::Comma))
    }

    /// Takes an optional word. A typo of it is an error.
    pub(super) fn option(&mut self, word: &str) -> Result<bool, Unreadable> {
        let is_slip = self.kind() == Some(PieceKind::Word)
            && self.here().text != word
            && nearest(self.here().text, &[word]).is_some();
        match is_slip {
            true => Err(self.unknown_setting(&[word])),
            false => Ok(self.eat(word)),
        }
    }

    /// Takes one of these words if it's next, and returns what it stands for.
    pub(super) fn may_choose<T: Copy>(&mut self, words: &[(&str, T)]) -> Option<T> {
        words.iter().find(|(word, _)| self.eat(word)).map(|(_, meant)| *meant)
    }

    /// Takes one of these words, and returns what it stands for.
    pub(crate) fn choose<T: Copy>(&mut self, words: &[(&str, T)]) -> Result<T, Unreadable> {
        if let Some(meant) = self.may_choose(words) {
            return Ok(meant);
        }
        if self.is_punctuation() {
            return Err(self.stray());
        }
        let known: Vec<&str> = words.iter().map(|(word, _)| *word).collect();
        Err(self.unknown_setting(&known))
    }

    /// The text up to one of these words, with single spaces and half-width characters, and its
    /// span.
    pub(super) fn rest_until(&self, stop: &[&str]) -> (String, Span) {
        let ends = |piece: &&Piece| !stop.contains(&piece.span.of(self.text));
        let rest: Vec<Piece> = self.pieces.iter().take_while(ends).copied().collect();
        let words: Vec<_> = rest.iter().map(|piece| narrow(piece.span.of(self.text))).collect();
        let empty = self.end_of_last();
        let (first, last) = (rest.first(), rest.last());
        let span = first.zip(last).map_or(empty, |(first, last)| first.span.to(last.span));
        (words.join(" ").replace('≥', ">="), span)
    }

    /// Takes everything up to the end of this span.
    pub(super) fn take_to(&mut self, span: Span) {
        while !self.is_done() && self.here().span.end <= span.end {
            self.take();
        }
    }

    /// The piece after the next one.
    pub(crate) fn second(&self) -> &'t str {
        self.pieces.get(1).map_or("", |piece| piece.span.of(self.text))
    }

    /// The diagnostic for a word that is none of `known`. Its fix is the nearest of them.
    pub(super) fn unknown(
        &self,
        known: &[&str],
        problem: impl FnOnce(Quote) -> Problem,
    ) -> Unreadable {
        let here = self.here();
        self.complete_with(known);
        // The arrow is fine where it is: something is missing before it.
        let word = if self.kind() == Some(PieceKind::Arrow) { "" } else { here.text };
        let diagnostic = Diagnostic::new(problem(word.into()), here.line, here.span);
        let meant = nearest(here.text, known).map(str::to_owned);
        diagnostic.with_fix_if_any(here.span, meant).into()
    }

    pub(crate) fn unknown_setting(&self, known: &[&str]) -> Unreadable {
        self.unknown_setting_like(known, &known.join(", "))
    }

    /// The same, if more than the next word is missing: `example` shows what.
    pub(super) fn unknown_setting_like(&self, known: &[&str], example: &str) -> Unreadable {
        self.unknown(known, |word| Problem::UnknownSetting { word, known: example.into() })
    }

    pub(crate) fn unknown_action(&self, known: &[&str], example: &str) -> Unreadable {
        self.unknown(known, |word| Problem::UnknownAction { word, known: example.into() })
    }
}

/// The diagnostic for a value in quotes other than `"`, or without a closing quote. An unclosed
/// value ends before the expectations or the comment it has swallowed.
fn badly_quoted(word: Word) -> Unreadable {
    let open = word.text.chars().next().map_or(0, char::len_utf8);
    let (problem, inner, length) = match lex::inside(word.text) {
        Some(inner) => (Problem::WrongQuotes, inner, word.text.len()),
        None => {
            let inner = until_arrow(&word.text[open..]);
            (Problem::UnclosedQuote, inner, open + inner.len())
        }
    };
    let start = word.span.start as usize;
    let span = Span::new(start, start + length);
    let mended = format!("\"{}\"", inner.replace('"', ""));
    Diagnostic::new(problem, word.line, span).with_fix(span, mended).into()
}

fn until_arrow(text: &str) -> &str {
    let ends = |piece: &Piece| matches!(piece.kind, PieceKind::Arrow | PieceKind::Comment);
    let end = lex::pieces(text).into_iter().find(ends);
    text[..end.map_or(text.len(), |piece| piece.span.start as usize)].trim_end()
}

fn is_digits(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Parses a word as a time.
pub(super) fn time_of(word: Word) -> Result<Ms, Unreadable> {
    let error = match word.text.parse() {
        Ok(time) => return Ok(time),
        Err(_) if word.text.is_empty() => {
            return Err(unreadable(Problem::MissingDuration { example: "500ms" }, word));
        }
        Err(error) => error,
    };
    let quote = word.text.into();
    let (problem, meant) = match error {
        MsError::NoUnit => {
            (Problem::NoUnit { number: quote }, suggest::time_without_unit(word.text))
        }
        MsError::TooLong => (Problem::DurationTooLong { word: quote }, None),
        MsError::BadUnit | MsError::BadNumber => {
            (Problem::BadDuration { word: quote }, suggest::time(word.text))
        }
    };
    let bad = Diagnostic::new(problem, word.line, word.span);
    Err(bad.with_fix_if_any(word.span, meant).into())
}
