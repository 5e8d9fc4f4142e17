//! Finds the words that are meant for the reader of the picture: a title, a question, a note or a caption.

use super::{
    fix::Repair,
    typed::{TypedLine, TypedWord, after_colon, before_arrow, end_of, in_quotes, span_of},
};
use crate::timeline::{
    grammar::{Code, Habit, Parsed, Problem},
    words::{Edit, PieceKind, Span, UNSUPPORTED, is_claim, quoted_text},
};

/// `title A late write`
pub(super) fn repair_headings(parsed: &Parsed, lines: &[TypedLine]) -> Vec<Repair> {
    let mut all = Vec::new();
    for line in lines.iter().filter(|line| line.error.is_some() && line.label.is_none()) {
        let Some((keyword, rest)) = line.words.split_first() else { continue };
        let is_client = lines.iter().any(|other| {
            let is_statement =
                other.error.is_none() && other.words.get(1).is_some_and(TypedWord::is_plain);
            is_statement && other.words[0].text == keyword.text
        });
        if keyword.is_any(&["title", "ask"]) && !is_client {
            all.extend(without_quotes(parsed, keyword, rest));
        }
    }
    all
}

/// Puts quotes around all that follows a keyword.
fn without_quotes(parsed: &Parsed, keyword: &TypedWord, rest: &[TypedWord]) -> Option<Repair> {
    let words = after_colon(rest);
    let first = words.first()?;
    if begins_with_quotation(words) {
        return None;
    }

    let span = span_of(words);
    let typed = span.of(parsed.text());
    if first.kind == PieceKind::Quoted {
        let without_opening: String = typed.chars().skip(1).collect();
        return Some(Repair::replacing(Problem::UnclosedQuote, span, in_quotes(&without_opening)));
    }
    let problem = Habit::TextNeedsQuotes { word: keyword.text.into() }.into();
    Some(Repair::replacing(problem, span, in_quotes(typed)))
}

/// Whether the first of these words has both of its quotes.
fn begins_with_quotation(words: &[TypedWord]) -> bool {
    words
        .first()
        .is_some_and(|word| word.kind == PieceKind::Quoted && quoted_text(word.text).is_some())
}

/// The place of a line's `note` or `caption`. Of several, that's the first one without a quotation.
fn remark_keyword(words: &[TypedWord]) -> Option<usize> {
    let mut places = (0..words.len()).filter(|place| words[*place].is_remark());
    let first = places.clone().next();
    places.find(|place| !begins_with_quotation(after_colon(&words[place + 1..]))).or(first)
}

/// A note or a caption without quotes or on a line of its own, and a note without its keyword.
pub(super) fn repair_remarks(parsed: &Parsed, lines: &[TypedLine]) -> Vec<Repair> {
    let mut all = Vec::new();
    for (place, line) in lines.iter().enumerate() {
        let Some(error) = line.error else { continue };
        let is_at_error = |word: &TypedWord| word.span.end > error.span.start;
        all.extend(match remark_keyword(&line.words) {
            Some(keyword @ (0 | 1)) => on_own_line(parsed, line, keyword, &lines[..place]),
            Some(keyword) if is_at_error(&line.words[keyword]) => {
                without_quotes(parsed, &line.words[keyword], &line.words[keyword + 1..])
            }
            _ if matches!(error.code(), Code::Leftover | Code::UnknownSetting) => {
                let start = line.words.iter().position(is_at_error).filter(|start| *start > 1);
                start.and_then(|start| without_keyword(parsed, &line.words, start))
            }
            _ => None,
        });
    }
    all
}

/// `note "…"` or `5s A caption "…"` moves to the end of the last line above that it can be about.
fn on_own_line(
    parsed: &Parsed,
    line: &TypedLine,
    keyword: usize,
    above: &[TypedLine],
) -> Option<Repair> {
    let words = after_colon(&line.words[keyword + 1..]);
    let typed = span_of(words).of(parsed.text());
    let (plain, habit) = if line.words[keyword].spells("note") {
        ("note", Habit::NoteOnOwnLine)
    } else {
        ("caption", Habit::CaptionOnOwnLine)
    };
    let mut statements = parsed.timeline.lines.iter().map(|line| line.span.of(parsed.text()));
    let is_client = statements.any(|statement| statement.split(' ').next() == Some(plain));
    if words.is_empty() || is_client {
        return None;
    }

    let is_about = |other: &&TypedLine| {
        let has_subject = other.words.first().is_some_and(|word| word.text == line.words[0].text);
        let fits = plain == "note" || takes_caption(parsed, other.number);
        other.error.is_none() && fits && (keyword == 0 || has_subject)
    };

    let mut edits = Vec::new();
    if let Some(other) = above.iter().rfind(is_about) {
        let text = format!("  {plain} {}", in_quotes(quoted_text(typed).unwrap_or(typed)));
        edits.push(Edit { span: end_of(&other.words), text });
        let whole = Span { end: span_of(words).end, ..parsed.whole_line(line.number) };
        edits.push(Edit { span: whole, text: String::new() });
    }

    Some(Repair { problem: habit.into(), span: line.words[keyword].span, edits })
}

/// Whether this line is a statement that has no caption yet.
fn takes_caption(parsed: &Parsed, number: u32) -> bool {
    let is_statement =
        parsed.timeline.lines.binary_search_by_key(&number, |line| line.number).is_ok();
    is_statement && parsed.figure().captions.iter().all(|caption| caption.line != number)
}

/// `pause 15s "GC"`, `pause 15s (GC)`, `-> rejected: old token`. The remark begins with the word at `start`.
fn without_keyword(parsed: &Parsed, words: &[TypedWord], start: usize) -> Option<Repair> {
    let rest = before_arrow(&words[start..]);
    let remark = match rest {
        // `write "a" "b"` may mean two values.
        [only] if words[start - 1].kind == PieceKind::Quoted && !only.text.contains(' ') => {
            return None;
        }
        [only] if only.kind == PieceKind::Quoted => quoted_text(only.text)?,
        [open, inner @ .., close] if open.spells("(") && close.spells(")") && !inner.is_empty() => {
            span_of(inner).of(parsed.text())
        }
        [colon, inner @ ..]
            if colon.spells(":") && is_claim(words[start - 1].text) && inner.len() > 1 =>
        {
            span_of(inner).of(parsed.text())
        }
        _ => return None,
    };

    // `write ("x")` and `acquire (if free)` are no remarks.
    if remark.contains('"') || rest.iter().any(|word| word.is_any(&UNSUPPORTED)) {
        return None;
    }

    let span = span_of(rest);
    let note = format!("note {}", in_quotes(remark));
    let problem = Habit::Remark { word: span.of(parsed.text()).into() }.into();
    let is_apart = words[start - 1].span.end < span.start;
    Some(Repair::replacing(problem, span, if is_apart { note } else { format!("  {note}") }))
}
