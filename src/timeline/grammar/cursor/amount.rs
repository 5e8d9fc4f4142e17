//! Takes numbers and times, which can be several words long: `- 1`, `90 %`, `1 min 30 sec`.

use super::Cursor;
use crate::{
    time::{Ms, MsError},
    timeline::{
        grammar::{
            error::{Diagnostic, ParseError, error_at},
            habit::Habit,
            problem::Problem,
        },
        words::{
            DragMark, PieceKind, Span, Spanned, Word, find_keyword, first_char, is_invisible,
            is_like_a_unit, normalize_number, read_time, spells, starts_with_minutes,
        },
    },
};

impl<'t> Cursor<'t> {
    /// The next word, with those that belong to the same number, and with its units if it's a time.
    pub(crate) fn peek_amount(&self, has_units: bool) -> Word<'t> {
        let mut rest = *self;
        let mut word = rest.take();
        let is_number = matches!(first_char(word.text), '0'..='9' | '.' | '+' | '-');
        let mut last = word.text;
        while is_number && rest.kind() == Some(PieceKind::Word) {
            let next = rest.take();
            // No name starts with a digit, but `s` and `min` are units only behind one.
            let needs_unit = last.ends_with(|c| matches!(c, '0'..='9' | '０'..='９'));
            let goes_on = matches!(first_char(next.text), '0'..='9' | '.' | '%')
                || has_units && needs_unit && is_like_a_unit(next.text);
            if !goes_on {
                break;
            }
            word.span = word.span.to(next.span);
            last = next.text;
        }
        Word { text: word.span.of(self.text), ..word }
    }

    /// Takes a timestamp or duration. If it's missing, the diagnostic shows `example`.
    pub(crate) fn time(&mut self, example: &'static str) -> Result<Spanned<Ms>, ParseError> {
        // `pause for 30s`, `lease=10s`, `step: 1s`
        if find_keyword(self.peek().text, &["for", "=", ":"]).is_some() {
            self.accept(Word { text: " ", ..self.peek() });
        }
        // The time in `lease 10s` or `lease=10s`.
        self.complete_with(&[example.rsplit([' ', '=']).next().unwrap_or(example)]);
        self.time_in(self.peek_amount(true), "", example)
    }

    /// The same for a time that has a handle in the picture, and so may have `drag` behind it.
    pub(crate) fn draggable_time(
        &mut self,
        example: &'static str,
    ) -> Result<Spanned<Ms>, ParseError> {
        let time = self.time(example)?;
        self.take_drag_mark(time.span);
        Ok(time)
    }

    /// Takes `drag`, if that follows the time in this span.
    pub(crate) fn take_drag_mark(&mut self, time: Span) {
        if !spells(self.peek().text, "drag") {
            return;
        }
        let keyword = self.accept(Word { text: "drag", ..self.peek() }).span;
        self.source.drag_marks.borrow_mut().push(DragMark { time, keyword });
    }

    /// Takes the time in this [amount](Self::peek_amount), whose first character is `sign` unless that's empty. The span
    /// leaves the sign out.
    pub(crate) fn time_in(
        &mut self,
        amount: Word,
        sign: &str,
        example: &'static str,
    ) -> Result<Spanned<Ms>, ParseError> {
        let mut rest = amount.text.chars();
        if !sign.is_empty() {
            rest.next();
        }

        let text = rest.as_str().trim_start_matches(|c: char| c.is_whitespace() || is_invisible(c));
        let end = amount.span.end as usize;
        let word = Word { text, span: Span::new(end - text.len(), end), ..amount };
        if text.is_empty() || self.kind() != Some(PieceKind::Word) {
            return Err(error_at(Problem::MissingDuration { example }, word));
        }

        let (value, plain) = read_time(text).map_err(|error| bad_time(word, error))?;
        if value >= Ms(60_000) && starts_with_minutes(text) {
            self.source.has_minutes.set(true);
        }
        self.accept(Word { text: &format!("{sign}{plain}"), ..amount });
        Ok(Spanned { value, span: word.span })
    }

    /// Takes a 64-bit integer.
    pub(crate) fn number(&mut self) -> Result<u64, ParseError> {
        self.up_to(u64::MAX)
    }

    /// Takes a 32-bit integer.
    pub(crate) fn count(&mut self) -> Result<u32, ParseError> {
        Ok(u32::try_from(self.up_to(u32::MAX.into())?).unwrap_or(u32::MAX))
    }

    /// Takes a number with a sign, such as `-1` or `+5`, if that's next.
    pub(crate) fn signed(&mut self) -> Result<Option<i32>, ParseError> {
        if self.kind() == Some(PieceKind::Quoted) {
            return Ok(None);
        }
        let word = self.peek_amount(false);
        let plain = normalize_number(word.text);
        if !matches!(plain.as_bytes(), [b'+' | b'-', b'0'..=b'9', ..]) {
            return Ok(None);
        }
        let number = plain.parse().map_err(|_| bad_number(word, &plain[1..], i32::MAX as u64))?;
        self.accept(Word { text: &plain, ..word });
        Ok(Some(number))
    }

    /// Takes a number from 1 to `most`.
    pub(crate) fn count_up_to(&mut self, most: u32) -> Result<u32, ParseError> {
        let word = self.peek();
        let problem = match self.count()? {
            0 => Problem::BadNumber { word: "0".into() },
            number if number <= most => return Ok(number),
            _ => Problem::NumberTooLarge { number: word.text.into(), most: most.to_string() },
        };
        Err(error_at(problem, word))
    }

    fn up_to(&mut self, most: u64) -> Result<u64, ParseError> {
        let word = self.peek_amount(false);
        let plain = normalize_number(word.text);
        let number = plain.parse().ok().filter(|number| *number <= most && is_digits(&plain));
        let number = number.ok_or_else(|| bad_number(word, &plain, most))?;
        self.accept(Word { text: &plain, ..word });
        Ok(number)
    }
}

fn is_digits(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

fn bad_number(word: Word, digits: &str, most: u64) -> ParseError {
    let problem = if is_digits(digits) {
        Problem::NumberTooLarge { number: word.text.into(), most: most.to_string() }
    } else {
        Problem::BadNumber { word: word.text.into() }
    };
    error_at(problem, word)
}

/// Only a plain number has a fix. For anything else, a guess could change the time.
fn bad_time(word: Word, error: MsError) -> ParseError {
    let quote = word.text.into();
    let (problem, meant) = match error {
        MsError::NoUnit => {
            (Problem::NoUnit { number: quote }, read_time(&format!("{}s", word.text)).ok())
        }
        MsError::TooLong => (Problem::DurationTooLong { word: quote }, None),
        MsError::BadUnit | MsError::BadNumber => match Habit::of_bad_time(word.text) {
            Some(habit) => (habit.into(), None),
            None => (Problem::BadDuration { word: quote }, None),
        },
    };
    let bad = Diagnostic::at(problem, word);
    bad.with_fix_if_any(word.span, meant.map(|(_, plain)| plain)).into()
}
