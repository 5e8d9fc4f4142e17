//! Reads the words of one line from left to right, and reports a diagnostic where it stops.
//!
//! `peek…` and `at_…` only look. `eat…` takes a word if it's there, and `expect…` fails if it isn't.

mod amount;

use super::{
    error::{Diagnostic, ParseError, error_at},
    habit::Habit,
    name_kind::NameKind,
    problem::Problem,
    quote::Quote,
    recorder::{Candidate, CompletionRecorder},
    symbols::SymbolTable,
};
use crate::timeline::words::{
    Piece, PieceKind, SourceLine, Span, UNSUPPORTED, Word, apply_respellings, arrow_len, as_number,
    closest_match, comment_text, find_keyword, first_char, fold, format_line, plain_piece,
    quoted_text, spells,
};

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
    recorder: Option<&'t CompletionRecorder>,
    /// Records the words that were read as others, and what the line says about the figure.
    source: &'t SourceLine,
}

impl<'t> Cursor<'t> {
    /// Starts at the beginning of a line. If the recorder is for this line, it gets the completions at its end.
    pub(crate) fn new(
        text: &'t str,
        source: &'t SourceLine,
        line: u32,
        completing: Option<&'t CompletionRecorder>,
    ) -> Self {
        let recorder = completing.filter(|recorder| recorder.line == line);
        Self { text, pieces: &source.pieces, line, end: source.start, recorder, source }
    }

    /// Whether this line is parsed for a completion.
    pub(crate) fn is_completing(&self) -> bool {
        self.recorder.is_some()
    }

    /// The recorder of completions, if the end of the line is reached.
    fn recorder_at_end(&self) -> Option<&'t CompletionRecorder> {
        self.recorder.filter(|_| self.at_end())
    }

    /// Offers these words as completions at the end of the line.
    pub(crate) fn complete_with(&self, words: &[&str]) {
        if let Some(recorder) = self.recorder_at_end() {
            for &word in words {
                recorder.record(Candidate::Word(word.to_owned()));
            }
        }
    }

    /// Offers all names of this kind as completions at the end of the line.
    pub(super) fn complete_with_names(&self, kind: NameKind) {
        if let Some(recorder) = self.recorder_at_end() {
            recorder.record(Candidate::Names(kind));
        }
    }

    /// Whether there's more to read. At the end of the line, offers those `words` that aren't
    /// `taken` yet.
    pub(super) fn has_more(&self, words: &[&str], taken: &[&str]) -> bool {
        if let Some(recorder) = self.recorder_at_end() {
            for &word in words.iter().filter(|word| !taken.contains(word)) {
                recorder.record(Candidate::Word(word.to_owned()));
            }
        }
        !self.at_end()
    }

    /// The end of the last word taken, as an empty span.
    pub(crate) fn end_of_last(&self) -> Span {
        Span { start: self.end, end: self.end }
    }

    /// Whether the end of the line is reached.
    pub(crate) fn at_end(&self) -> bool {
        self.pieces.is_empty()
    }

    pub(crate) fn kind(&self) -> Option<PieceKind> {
        self.pieces.first().map(|piece| piece.kind)
    }

    /// Returns the next word without taking it.
    pub(crate) fn peek(&self) -> Word<'t> {
        let span = self.pieces.first().map_or(self.end_of_last(), |piece| piece.span);
        Word { text: span.of(self.text), span, line: self.line }
    }

    /// Takes the next word.
    pub(crate) fn take(&mut self) -> Word<'t> {
        let word = self.peek();
        if let Some((first, rest)) = self.pieces.split_first() {
            self.pieces = rest;
            self.end = first.span.end;
        }
        word
    }

    /// The next word, without taking it. If it spells one of these keywords, that is its text.
    pub(crate) fn peek_keyword(&self, keywords: &[&'t str]) -> Word<'t> {
        let here = self.peek();
        Word { text: find_keyword(here.text, keywords).unwrap_or(here.text), ..here }
    }

    /// Takes the words in this one's span, and notes that they mean its text.
    pub(crate) fn accept<'w>(&mut self, word: Word<'w>) -> Word<'w> {
        if word.text != word.span.of(self.text) {
            self.source.respell(word.span, word.text);
        }
        self.take_to(word.span);
        word
    }

    /// Whether the next word is already known to mean another.
    pub(crate) fn is_respelled(&self) -> bool {
        self.source.respelled.borrow().iter().any(|edit| edit.span == self.peek().span)
    }

    /// The rest of the line, formatted, once a copy of this cursor has parsed it.
    pub(crate) fn formatted_rest(&self) -> String {
        format_line(&apply_respellings(
            self.text,
            self.pieces,
            &self.source.respelled.borrow(),
            " ",
        ))
    }

    /// Whether the next word spells this keyword.
    pub(super) fn at_keyword(&self, keyword: &str) -> bool {
        self.complete_with(&[keyword]);
        spells(self.peek().text, keyword)
    }

    /// Takes the next word if it spells this keyword.
    pub(crate) fn eat(&mut self, keyword: &str) -> bool {
        let is_next = self.at_keyword(keyword);
        if is_next {
            self.accept(Word { text: keyword, ..self.peek() });
        }
        is_next
    }

    /// Takes the colon that people put after a label or a name, as in a play: `A: acquire`.
    pub(crate) fn skip_colon(&mut self) {
        if spells(self.peek().text, ":") {
            self.accept(Word { text: " ", ..self.peek() });
        }
    }

    /// A cursor behind the next word and its colon, to look ahead.
    pub(crate) fn after_name(mut self) -> Self {
        self.take();
        if spells(self.peek().text, ":") {
            self.take();
        }
        self
    }

    /// Takes the next piece if it is of this kind.
    pub(crate) fn eat_kind(&mut self, kind: PieceKind) -> bool {
        let is_next = self.kind() == Some(kind);
        if is_next {
            self.take();
        }
        is_next
    }

    /// Takes `=`. If it's missing, the diagnostic shows `example`, and its fix inserts `equals`.
    pub(super) fn expect_equals(&mut self, equals: &str, example: &str) -> Result<(), ParseError> {
        let here = self.peek();
        if self.eat("=") {
            return Ok(());
        }

        let missing = Diagnostic::at(Problem::MissingEquals { example: example.into() }, here);
        let gap = Span { start: self.end, end: here.span.start };
        Err(match self.kind() {
            // With its value, the fix doesn't read as if `=` replaced that.
            Some(PieceKind::Word | PieceKind::Quoted) => {
                missing.with_fix(gap.to(here.span), format!("{equals}{}", here.text)).into()
            }
            // `=` in place of `!=` or `>` would say something else.
            Some(PieceKind::Operator) if fold(here.text) != "==" => missing.into(),
            Some(PieceKind::Operator | PieceKind::Mark) => missing.with_fix(here.span, "=").into(),
            _ => missing.into(),
        })
    }

    /// Whether the next piece can be a name, in a place where a name is optional. Other words in quotes are more
    /// likely a remark.
    pub(crate) fn at_name(&self, names: &SymbolTable) -> bool {
        self.kind() == Some(PieceKind::Word) || names.lookup(self.peek().text).is_some()
    }

    /// Takes a name and offers the known ones as completions.
    pub(super) fn name(&mut self, kind: NameKind) -> Result<Word<'t>, ParseError> {
        self.complete_with_names(kind);
        self.new_name(kind)
    }

    /// Takes a name without offering completions.
    pub(crate) fn new_name(&mut self, kind: NameKind) -> Result<Word<'t>, ParseError> {
        let here = self.peek();
        match self.kind() {
            Some(PieceKind::Word) => Ok(self.take()),
            Some(PieceKind::Quoted) => self.value(&[]).map(|_| here),
            _ => Err(error_at(Problem::MissingName { kind }, here)),
        }
    }

    /// Takes a quoted value and returns the text between the quotes. If there's a word of `known`
    /// instead, the value is missing; any other word is a value without quotes.
    pub(super) fn value(&mut self, known: &[&str]) -> Result<&'t str, ParseError> {
        let word = self.peek();
        self.complete_with(&["\"x\""]);
        if self.kind() != Some(PieceKind::Quoted) {
            return Err(self.missing_value(word, known));
        }
        // Examples and formatted texts have the value in straight quotes.
        let value = quoted_text(word.text).filter(|value| !value.contains('"'));
        let value = value.ok_or_else(|| badly_quoted(word))?;
        self.take();
        Ok(value)
    }

    /// As [`Self::value`], where a number has only one meaning and needs no quotes.
    pub(super) fn value_or_number(&mut self, known: &[&str]) -> Result<&'t str, ParseError> {
        let word = self.peek();
        if as_number(word.text).is_none() {
            return self.value(known);
        }
        self.accept(Word { text: &quoted(word.text), ..word });
        Ok(word.text)
    }

    /// Whether the next piece is a number, a sign, or in quotes.
    pub(crate) fn at_value(&self) -> bool {
        let is_number = matches!(first_char(self.peek().text), '0'..='9' | '+' | '-');
        self.kind() == Some(PieceKind::Quoted) || self.kind() == Some(PieceKind::Word) && is_number
    }

    fn missing_value(&self, word: Word, known: &[&str]) -> ParseError {
        let is_value =
            self.kind() == Some(PieceKind::Word) && find_keyword(word.text, known).is_none();
        if !is_value {
            return error_at(Problem::MissingValue, word);
        }
        let unquoted = Diagnostic::at(Problem::WrongQuotes, word);
        // In `a#b`, the comment is probably a part of the value.
        let has_comment = comment_text(&self.text[word.span.end as usize..]).is_some();
        // In `write Stock -1`, the word is no value at all.
        let is_whole = !has_comment && !self.after_name().at_value();
        unquoted.with_fix_if_any(word.span, is_whole.then(|| quoted(word.text))).into()
    }

    /// Checks that nothing is left on the line.
    pub(crate) fn expect_end(&self) -> Result<(), ParseError> {
        let Some(last) = self.pieces.last() else { return Ok(()) };
        let here = self.peek();
        let rest = here.span.to(last.span);
        let problem = leftover(here.text, rest.of(self.text));
        // More than one word, a number or a value says something, and a fix mustn't drop that.
        let is_noise = self.pieces.len() == 1
            && self.kind() != Some(PieceKind::Quoted)
            && !carries_meaning(here.text);
        let gap = Span { start: self.end, end: rest.end };
        let error = Diagnostic::new(problem, here.line, rest);
        Err(error.with_fix_if_any(gap, is_noise.then(String::new)).into())
    }

    /// The diagnostic for a piece that doesn't belong here. Its fix removes the piece.
    pub(crate) fn stray_piece(&self) -> ParseError {
        let here = self.peek();
        let problem = leftover(here.text, here.text);
        let stray = Diagnostic::at(problem, here);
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
    pub(crate) fn at_punctuation(&self) -> bool {
        matches!(self.kind(), Some(PieceKind::Mark | PieceKind::Comma))
    }

    /// Takes an optional word. A typo of it is an error.
    pub(super) fn eat_optional(&mut self, word: &str) -> Result<bool, ParseError> {
        let next = self.peek().text;
        let is_typo = self.kind() == Some(PieceKind::Word)
            && !spells(next, word)
            && closest_match(next, &[word]).is_some();
        if is_typo {
            return Err(self.unknown_setting(&[word]));
        }
        Ok(self.eat(word))
    }

    /// Takes this keyword.
    pub(super) fn expect_keyword(&mut self, keyword: &str) -> Result<(), ParseError> {
        self.expect_one_of(&[(keyword, ())])
    }

    /// Takes one of these words if it's next, and returns what it stands for.
    pub(super) fn eat_one_of<T: Copy>(&mut self, words: &[(&str, T)]) -> Option<T> {
        words.iter().find(|(word, _)| self.eat(word)).map(|(_, meant)| *meant)
    }

    /// Takes one of these words, and returns what it stands for.
    pub(crate) fn expect_one_of<T: Copy>(&mut self, words: &[(&str, T)]) -> Result<T, ParseError> {
        if let Some(meant) = self.eat_one_of(words) {
            return Ok(meant);
        }
        if self.at_punctuation() {
            return Err(self.stray_piece());
        }
        let known: Vec<&str> = words.iter().map(|(word, _)| *word).collect();
        Err(self.unknown_setting(&known))
    }

    /// The text up to one of these keywords, folded and with single spaces, and its span.
    pub(super) fn rest_until(&self, stop: &[&str]) -> (String, Span) {
        let mut rest = *self;
        let mut words = Vec::new();
        while let Some(kind) =
            rest.kind().filter(|_| find_keyword(rest.peek().text, stop).is_none())
        {
            words.push(fold(&plain_piece(kind, rest.take().text)));
        }
        let first = if words.is_empty() { self.end_of_last() } else { self.peek().span };
        (words.join(" "), first.to(rest.end_of_last()))
    }

    /// Takes everything up to the end of this span.
    pub(super) fn take_to(&mut self, span: Span) {
        while !self.at_end() && self.peek().span.end <= span.end {
            self.take();
        }
    }

    /// The piece after the next one.
    pub(crate) fn peek_second(&self) -> &'t str {
        self.pieces.get(1).map_or("", |piece| piece.span.of(self.text))
    }

    /// The diagnostic for a word that is none of `known`. Its fix is the nearest of them.
    pub(super) fn unknown_word(
        &self,
        known: &[&str],
        problem: impl FnOnce(Quote) -> Problem,
    ) -> ParseError {
        let here = self.peek();
        self.complete_with(known);
        // The arrow is fine where it is: something is missing before it.
        let word = if self.kind() == Some(PieceKind::Arrow) { "" } else { here.text };
        let diagnostic = Diagnostic::at(problem(word.into()), here);
        // `pause` for `pause5s` would drop the time.
        let meant = closest_match(here.text, known)
            .filter(|fix| carries_meaning(fix) || !carries_meaning(here.text));
        let meant = meant.map(str::to_owned);
        diagnostic.with_fix_if_any(here.span, meant).into()
    }

    pub(crate) fn unknown_setting(&self, known: &[&str]) -> ParseError {
        self.unknown_setting_like(known, &known.join(", "))
    }

    /// The same, if more than the next word is missing: `example` shows what.
    pub(super) fn unknown_setting_like(&self, known: &[&str], example: &str) -> ParseError {
        self.unknown_word(known, |word| match Habit::of_stray_word(&word) {
            Some(habit) => habit.into(),
            None => Problem::UnknownSetting { word, known: example.into() },
        })
    }

    pub(crate) fn unknown_action(&self, known: &[&str], example: &str) -> ParseError {
        self.unknown_word(known, |word| Problem::UnknownAction { word, known: example.into() })
    }
}

/// The problem of a `text` that doesn't belong, and begins with `first_word`.
fn leftover(first_word: &str, text: &str) -> Problem {
    match Habit::of_stray_word(first_word) {
        Some(habit) => habit.into(),
        None => Problem::Leftover { text: text.into() },
    }
}

/// Whether the word has a number, or asks for something that no fix can give.
fn carries_meaning(word: &str) -> bool {
    fold(word).bytes().any(|byte| byte.is_ascii_digit())
        || find_keyword(word, &UNSUPPORTED).is_some()
}

fn quoted(value: &str) -> String {
    format!("\"{value}\"")
}

/// The diagnostic for a value without a closing quote, or with a `"` in it. An unclosed value ends
/// before the expectations or the comment it has swallowed.
fn badly_quoted(word: Word) -> ParseError {
    let open = word.text.chars().next().map_or(0, char::len_utf8);
    let inner = until_arrow(&word.text[open..]);
    if inner.contains('"') || quoted_text(word.text).is_some() {
        return error_at(Problem::WrongQuotes, word);
    }
    let start = word.span.start as usize;
    let span = Span::new(start, start + open + inner.len());
    Diagnostic::new(Problem::UnclosedQuote, word.line, span).with_fix(span, quoted(inner)).into()
}

/// Without a space before it, an arrow or a comment sign is probably a part of the value: `"http://x`.
fn until_arrow(text: &str) -> &str {
    let mut rest = text;
    while let Some((_, after)) = rest.split_once(' ') {
        rest = after;
        if comment_text(rest).is_some() || arrow_len(rest).is_some() {
            return text[..text.len() - rest.len()].trim_end();
        }
    }
    text.trim_end()
}
