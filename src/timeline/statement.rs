//! Parses statements: an optional label, then an action, a fault, or something to wait for.

mod action;
mod fault;
mod write;

pub(super) use action::asks_a_store;
pub(crate) use action::{ACTIONS, lock, reader as action_reader};

use super::{
    ast::{Line, Span, Spanned, Statement, When},
    claim,
    cursor::{Cursor, Unreadable, Word, time_of},
    diagnostic::Diagnostic,
    goal::{GOALS, is_goal},
    lex::{PieceKind, narrow},
    names::{Names, Thing, is_ordinal, unreadable},
    problem::Problem,
    suggest::nearest,
};
use crate::time::Ms;

/// The words that can start a line, apart from names and labels.
const FIRST_WORDS: [&str; 6] = ["lock", "store", "client", "step", "expect", "lease"];

/// Parses a statement with its expectations.
pub(super) fn line(cursor: &mut Cursor, names: &mut Names) -> Result<Line, Unreadable> {
    let labelled = *cursor;
    if cursor.is_done() {
        offer_subjects(cursor);
        cursor.complete_with(&FIRST_WORDS);
        cursor.complete_with(&GOALS);
    }
    let when = label(cursor)?;
    let first = cursor.here();
    if is_timeless(first.text) || names.is_store(cursor.second()) && is_goal(cursor, names) {
        names.announce(first.text);
        return Err(labelled.stray());
    }
    let statement = statement(cursor, names)?;
    let last = cursor.end_of_last();
    let mut line = Line {
        number: first.line,
        span: first.span.to(last),
        when,
        statement,
        expected: Vec::new(),
    };
    line.expected = claim::all(cursor, names, &line.statement)?;
    Ok(line)
}

/// Whether this word starts a header or `expect` line. These have no time, so such a line only gets
/// here if it has a label, which is an error.
fn is_timeless(word: &str) -> bool {
    word != "lease" && FIRST_WORDS.contains(&word)
}

/// `t3`, `11s`, `+500ms`, or nothing.
fn label(cursor: &mut Cursor) -> Result<When, Unreadable> {
    let word = cursor.here();
    let none = When::Next(Span { end: word.span.start, ..word.span });
    if cursor.kind() != Some(PieceKind::Word) {
        return Ok(none);
    }
    if is_ordinal(word.text) {
        cursor.take();
        return Ok(When::Next(word.span));
    }
    if let Some(length) = word.text.strip_prefix('+') {
        let mut span = word.span;
        span.start += 1;
        let value = time_of(Word { text: length, span, ..word })?;
        cursor.take();
        return Ok(When::After(Spanned { value, span }));
    }
    if word.text.starts_with(|c: char| c.is_ascii_digit()) {
        return cursor.time("11s").map(When::At);
    }
    Ok(none)
}

fn statement(cursor: &mut Cursor, names: &mut Names) -> Result<Statement, Unreadable> {
    if cursor.is_punctuation() {
        return Err(cursor.stray());
    }
    offer_subjects(cursor);
    if cursor.eat("lease") {
        return lease_expires(cursor, names);
    }
    let name = cursor.new_name("subject")?;
    match names.thing(name.text) {
        Some(Thing::Lock(lock)) => return fault::of_lock(cursor, names, name, lock),
        Some(Thing::Store(store)) => return fault::of_store(cursor, names, name, store),
        Some(Thing::Client) | None => {}
    }
    cursor.complete_with(&ACTIONS);
    let Some(read) = action::reader(cursor.here().text) else {
        return Err(no_action(cursor, names, name));
    };
    let client = names.client(name)?;
    let word = cursor.take();
    read(cursor, names, word, client)
}

/// Offers the names that a statement can start with.
fn offer_subjects(cursor: &Cursor) {
    ["actor", "lock", "store"].into_iter().for_each(|what| cursor.complete_with_names(what));
}

/// Whether a line that starts with this name, and isn't complete yet, would be taken for a typo of another.
pub(super) fn is_like_a_keyword(name: &str) -> bool {
    nearest(name, &FIRST_WORDS).is_some()
}

/// The diagnostic for a line whose second word isn't an action. The first word may be the problem.
fn no_action(cursor: &Cursor, names: &mut Names, first: Word) -> Unreadable {
    if ACTIONS.contains(&first.text) && !names.is_client(first.text) {
        return unreadable(Problem::MissingName { kind: "subject" }, first);
    }
    if cursor.is_punctuation() {
        return cursor.stray();
    }
    if let Some(meant) = first_word(cursor, names, first) {
        names.announce(&meant);
        let unknown = Diagnostic::new(
            Problem::UnknownStatement { word: first.text.into() },
            first.line,
            first.span,
        );
        // A space is missing after the keyword: `storeS`.
        let name = first.text.strip_prefix(meant.as_str());
        let name = name.filter(|name| name.starts_with(|c: char| !c.is_ascii_lowercase()));
        let fix = name.map_or_else(|| meant.clone(), |name| format!("{meant} {name}"));
        return unknown.with_fix(first.span, fix).into();
    }
    // It still counts as a client, so that other lines can refer to it.
    if let Err(unreadable) = names.client(first) {
        return unreadable;
    }
    match cursor.kind() {
        Some(PieceKind::Word) => cursor.unknown_action(&ACTIONS, &ACTIONS.join(", ")),
        _ => {
            let (name, known) = (first.text.into(), "".into());
            unreadable(Problem::MissingAction { name, known }, cursor.here())
        }
    }
}

/// The keyword or label that the first word is probably a typo of.
fn first_word(cursor: &Cursor, names: &Names, first: Word) -> Option<String> {
    let plain = narrow(first.text).to_ascii_lowercase();
    if plain != first.text && is_ordinal(&plain) && ACTIONS.contains(&cursor.second()) {
        return Some(plain);
    }
    let names_something = cursor.kind() == Some(PieceKind::Word);
    if !names_something || nearest(cursor.here().text, &ACTIONS).is_some() {
        return None;
    }
    let goal = || {
        nearest(first.text, &GOALS)
            .filter(|it| *it != first.text && names.is_store(cursor.here().text))
    };
    nearest(first.text, &FIRST_WORDS).or_else(goal).map(str::to_owned)
}

/// `lease expires`, `lease of A expires`
fn lease_expires(cursor: &mut Cursor, names: &mut Names) -> Result<Statement, Unreadable> {
    let client = if cursor.eat("of") {
        let name = cursor.name("client")?;
        Some(names.client(name)?)
    } else {
        None
    };
    if cursor.eat("expires") {
        return Ok(Statement::LeaseExpires(client));
    }
    Err(match client {
        Some(_) => cursor.unknown_action(&["expires"], "expires"),
        None => cursor.unknown_action(&["expires", "of"], "expires, of A expires"),
    })
}

/// The absolute time of a line, if it has one.
pub(super) fn time(line: &Line) -> Option<Spanned<Ms>> {
    match line.when {
        When::At(at) => Some(at),
        When::After(_) | When::Next(_) => None,
    }
}
