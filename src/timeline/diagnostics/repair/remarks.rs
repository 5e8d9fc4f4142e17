//! Finds the words that are meant for the reader of the picture: a title, a question or a note.

use super::{
    fix::Repair,
    typed::{TypedLine, TypedWord, after_colon, before_arrow, end_of, in_quotes, span_of},
};
use crate::timeline::{
    grammar::{Code, Habit, Parsed},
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
    if words.first()?.kind == PieceKind::Quoted && quoted_text(words[0].text).is_some() {
        return None;
    }
    let span = span_of(words);
    let problem = Habit::TextNeedsQuotes { word: keyword.text.into() }.into();
    Some(Repair::replacing(problem, span, in_quotes(span.of(parsed.text()))))
}

/// A note without quotes, without its keyword, or on a line of its own.
pub(super) fn repair_notes(parsed: &Parsed, lines: &[TypedLine]) -> Vec<Repair> {
    let mut all = Vec::new();
    for (place, line) in lines.iter().enumerate() {
        let Some(error) = line.error else { continue };
        let is_at_error = |word: &TypedWord| word.span.end > error.span.start;
        let keyword = line.words.iter().position(|word| word.spells("note"));
        all.extend(match keyword {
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

/// `note "…"` or `5s A note "…"` moves to the end of the last line above that it can be about.
fn on_own_line(
    parsed: &Parsed,
    line: &TypedLine,
    keyword: usize,
    above: &[TypedLine],
) -> Option<Repair> {
    let words = after_colon(&line.words[keyword + 1..]);
    let typed = span_of(words).of(parsed.text());
    let is_client =
        parsed.timeline.lines.iter().any(|line| line.span.of(parsed.text()).starts_with("note "));
    if words.is_empty() || is_client {
        return None;
    }

    let is_about = |other: &&TypedLine| {
        let has_subject = other.words.first().is_some_and(|word| word.text == line.words[0].text);
        other.error.is_none() && (keyword == 0 || has_subject)
    };

    let mut edits = Vec::new();
    if let Some(other) = above.iter().rfind(is_about) {
        let text = format!("  note {}", in_quotes(quoted_text(typed).unwrap_or(typed)));
        edits.push(Edit { span: end_of(&other.words), text });
        let whole = Span { end: span_of(words).end, ..parsed.whole_line(line.number) };
        edits.push(Edit { span: whole, text: String::new() });
    }

    let problem = Habit::NoteOnOwnLine.into();
    Some(Repair { problem, span: line.words[keyword].span, edits })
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
