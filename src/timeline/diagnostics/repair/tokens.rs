//! Finds other systems' words for a token: `epochs from 7`, `accepts term >= seen`, `-> fencing token=41`.

use super::{
    fix::Repair,
    token_words::means_token,
    typed::{TypedLine, TypedWord, span_of},
};
use crate::timeline::{
    grammar::{Habit, Parsed, Problem},
    words::{PieceKind, Span, fold},
};

/// The keywords that have `token` in them: what precedes it, its form, and what follows it.
const COMPOUNDS: [[&str; 3]; 6] = [
    ["same-", "token", ""],
    ["new-", "token", ""],
    ["early-", "tokens", ""],
    ["no-", "token", "-left"],
    ["", "tokens", "-regressed"],
    ["", "token", "+operation"],
];

/// The words that precede those keywords.
const BEFORE_COMPOUNDS: [&str; 7] =
    ["reentry", "regrant", "queue", "unchecked", "denied", "expect", "accepts"];

pub(super) fn repair_token_words(parsed: &Parsed, lines: &[TypedLine]) -> Vec<Repair> {
    let unreadable = lines
        .iter()
        .filter_map(|line| Some(repair_token_words_in_line(parsed, line, line.error?.span)));
    unreadable.flatten().collect()
}

/// The words before `error` were understood, so an `epoch` among them is a name or a keyword.
pub(super) fn repair_token_words_in_line(
    parsed: &Parsed,
    line: &TypedLine,
    error: Span,
) -> Vec<Repair> {
    let words = &line.words[..line.words.len().min(TypedLine::WORDS_MAX)];
    let mut all: Vec<Repair> = Vec::new();
    for place in 1..words.len() {
        let (before, rest) = words.split_at(place);
        let is_repaired = all.last().is_some_and(|last| rest[0].span.start < last.span.end);
        if is_repaired || rest[0].span.end <= error.start {
            continue;
        }
        all.extend(compound(before, rest[0]).or_else(|| phrase(parsed, before, rest)));
    }
    all
}

/// `same-epoch`
fn compound(before: &[TypedWord], word: TypedWord) -> Option<Repair> {
    if !before.last()?.is_any(&BEFORE_COMPOUNDS) {
        return None;
    }

    let typed = fold(word.text);
    let parts = COMPOUNDS.iter().find(|[start, _, end]| {
        typed.strip_prefix(start).and_then(|rest| rest.strip_suffix(end)).is_some_and(means_token)
    })?;
    let meant = parts.concat();
    let problem = Problem::UnknownSetting { word: word.text.into(), known: meant.as_str().into() };
    Some(Repair::replacing(problem, word.span, meant))
}

/// `epoch` or `fencing token` at the start of `rest`, with its number.
fn phrase(parsed: &Parsed, before: &[TypedWord], rest: &[TypedWord]) -> Option<Repair> {
    let text = parsed.text();
    let length =
        (1..=rest.len().min(3)).rfind(|length| means_token(span_of(&rest[..*length]).of(text)))?;
    let (phrase, after) = rest.split_at(length);
    let (keyword, joint) = keyword_between(before, after)?;

    let typed = span_of(phrase);
    if fold(typed.of(text)) == keyword || phrase[0].spells("tokens") {
        return None;
    }
    let word = typed.of(text).into();
    let problem = if keyword == "version" {
        Problem::UnknownSetting { word, known: keyword.into() }
    } else {
        Habit::TokenSynonym { word, keyword }.into()
    };
    Some(match number(after) {
        Some(number) => Repair::replacing(
            problem,
            typed.to(number.span),
            format!("{keyword}{joint}{}", number.text),
        ),
        None => Repair::replacing(problem, typed, keyword.to_owned()),
    })
}

/// What the language has between these words, and what joins it to a number.
fn keyword_between(
    before: &[TypedWord],
    after: &[TypedWord],
) -> Option<(&'static str, &'static str)> {
    let opening = before.first()?;
    let previous = before.last()?;
    let has_number = number(after).is_some();
    let follows = |verbs: &[&str]| before.iter().any(|word| word.is_any(verbs));

    if opening.spells("lock") {
        let sources = ["from", "global", "sequence", "log", "uuid", "client-time"];
        let has_source = has_number || after.first()?.is_any(&sources);
        (before.len() > 1 && has_source && !previous.spells("tokens"))
            .then_some(("tokens", " from "))
    } else if opening.spells("store") {
        // Comparing a generation with the one that was read is compare-and-set, and no fence.
        let is_version = after.get(1)?.spells("read");
        previous.spells("accepts").then_some((if is_version { "version" } else { "token" }, " "))
    } else if previous.is_any(&["with", "without", "keeps"]) {
        Some(("token", " "))
    } else if !has_number {
        None
    } else if matches!(previous.kind, PieceKind::Arrow | PieceKind::Comma) {
        Some(("token", "="))
    } else if follows(&["acquire", "renew", "mint"]) && !follows(&["write"]) {
        Some(("-> token", "="))
    } else {
        // In `write epoch=5`, the words are the value.
        (follows(&["write"]) && !previous.spells("write")).then_some(("with token", " "))
    }
}

/// The number in `41` or `= 41`.
fn number<'t>(words: &[TypedWord<'t>]) -> Option<TypedWord<'t>> {
    words.iter().copied().find(|word| !word.spells("=")).filter(TypedWord::is_number)
}
