//! Finds the names that lack their quotes, such as `Client 1` or `lock:order:42`.

use super::{
    fix::Repair,
    phrases::{FILLERS, action_of},
    typed::{TypedLine, TypedWord, span_of},
};
use crate::timeline::{
    grammar::{ACTIONS, ALL_SETTINGS, Habit, Parsed, is_fault},
    words::{Edit, PieceKind, UNSUPPORTED, closest_match, is_name, parse_time},
};

const DECLARATIONS: [&str; 3] = ["lock", "store", "client"];

/// A longer run of words is more likely a sentence.
const NAME_PIECES_MAX: usize = 7;

pub(super) fn repair_unquoted_names(parsed: &Parsed, lines: &[TypedLine]) -> Vec<Repair> {
    let mut names: Vec<&[TypedWord]> = Vec::new();
    for line in lines.iter().filter(|line| line.error.is_some()) {
        let name = subject(line).or_else(|| declared(line));
        names.extend(name.filter(|name| needs_quotes(name, parsed.text(), lines)));
    }

    // In `Client 1 GC pause`, the name ends where it does on other lines.
    names.sort_by_key(|name| name.len());
    let mut edits = Vec::new();
    for line in lines {
        let mut rest = &line.words[..];
        while let [_, later @ ..] = rest {
            let Some(name) = names.iter().find(|name| begins_with(rest, name)) else {
                rest = later;
                continue;
            };
            let (typed, later) = rest.split_at(name.len());
            let text = format!("\"{}\"", span_of(name).of(parsed.text()));
            edits.push(Edit { span: span_of(typed), text });
            rest = later;
        }
    }

    let Some(span) = edits.first().map(|edit| edit.span) else { return Vec::new() };
    let problem = Habit::NameNeedsQuotes { word: span.of(parsed.text()).into() }.into();
    vec![Repair { problem, span, edits }]
}

/// The words before a statement's action.
fn subject<'w>(line: &'w TypedLine) -> Option<&'w [TypedWord<'w>]> {
    let words = &line.words[..];
    let first = words.first()?;
    if ["lock", "store", "expect", "lease", "step"].contains(&first.text)
        || first.is_any(&UNSUPPORTED)
    {
        return None;
    }

    let is_action = |word: &TypedWord| {
        word.is_any(&ACTIONS) || is_fault(word.text) || action_of(word.text).is_some()
    };

    let is_filler = |word: &TypedWord| FILLERS.contains(&word.text) || word.spells("gc");
    let is_declaration = first.text == "client" && line.label.is_none();
    let length = match words {
        [_, number, next, ..] if number.is_number() && next.is_plain() && !is_declaration => 2,
        _ if is_declaration
            && words.get(2).is_none_or(|word| !word.is_any(&ACTIONS) || word.spells("clock")) =>
        {
            return None;
        }
        _ => 1 + words[1..].iter().position(|word| is_action(word) || is_filler(word))?,
    };
    Some(before_colon(&words[..length]))
}

/// The words between `lock`, `store` or `client` and the first setting.
fn declared<'w>(line: &'w TypedLine) -> Option<&'w [TypedWord<'w>]> {
    let (keyword, rest) = line.words.split_first()?;
    if line.label.is_some() || !keyword.is_any(&DECLARATIONS) {
        return None;
    }
    let ends_name = |word: &TypedWord| {
        word.kind == PieceKind::Operator
            || word.is_remark()
            || ALL_SETTINGS.iter().any(|settings| {
                closest_match(word.text, settings).is_some() || word.is_any(settings)
            })
    };
    let length = 1 + rest.iter().skip(1).take_while(|word| !ends_name(word)).count();
    rest.get(..length).map(before_colon)
}

/// A name without the colon that may follow it.
fn before_colon<'w>(words: &'w [TypedWord<'w>]) -> &'w [TypedWord<'w>] {
    match words {
        [name @ .., last] if last.spells(":") => name,
        _ => words,
    }
}

/// Whether these words are one name, which quotes would make valid.
fn needs_quotes(name: &[TypedWord], text: &str, lines: &[TypedLine]) -> bool {
    let Some(first) = name.first().filter(|first| first.kind == PieceKind::Word) else {
        return false;
    };

    let fits = |word: &TypedWord| {
        matches!(word.kind, PieceKind::Word | PieceKind::Mark) && parse_time(word.text).is_err()
    };

    let typed = span_of(name).of(text);
    let is_balanced = typed.matches('(').count() == typed.matches(')').count();
    if name.len() > NAME_PIECES_MAX || !name.iter().all(fits) || !is_balanced || typed.contains(';')
    {
        return false;
    }
    if name.len() == 1 {
        // Quotes around `token` or `t3` would more likely hide another mistake.
        return !is_name(first.text) && first.text.contains(['@', '#', '$', '+', '*', '&', '\'']);
    }

    // In `A quickly write`, `A` is the name.
    let is_used_alone = lines.iter().any(|line| {
        let is_subject =
            line.error.is_none() && line.words.first().is_some_and(|word| word.text == first.text);
        let is_object = line.words.windows(2).enumerate().any(|(place, pair)| {
            let is_named = pair[0].is_any(&["to", "under", "from"]) && pair[1].text == first.text;
            is_named && !begins_with(&line.words[place + 1..], name)
        });
        is_subject && !DECLARATIONS.contains(&first.text) || is_object
    });
    let is_letter = first.text.len() == 1;
    !is_used_alone && !is_letter
}

fn begins_with(words: &[TypedWord], name: &[TypedWord]) -> bool {
    words.len() >= name.len() && words.iter().zip(name).all(|(word, part)| word.text == part.text)
}
