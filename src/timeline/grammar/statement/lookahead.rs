//! Decides what kind of line comes next, without taking a word. Most keywords are valid names, too.

use super::{action::ACTIONS, fault::is_fault};
use crate::timeline::{
    ast::Harm,
    grammar::{
        cursor::Cursor,
        symbols::{Symbol, SymbolTable},
    },
    words::{ALLOW, FIRST_WORDS, GOALS, PieceKind, Span, closest_match, find_keyword, spells},
};

/// The keyword that a line starts with. `Lock` and `clients` are valid names, too, and stay names before an action.
pub(crate) fn opening_keyword(cursor: &Cursor, names: &SymbolTable) -> Option<&'static str> {
    let first = cursor.peek().text;
    let opening = find_keyword(first, &FIRST_WORDS)?;
    // Otherwise `Client aquire` would silently declare a client.
    let is_typo = || {
        let mut rest = cursor.after_name();
        closest_match(rest.take().text, &ACTIONS).is_some() && rest.at_end()
    };
    let is_name =
        || names.lookup(first).is_some() || is_subject(cursor) || opening == "client" && is_typo();
    (opening == first || !is_name()).then_some(opening)
}

/// The words of `lock expires`, `lock L expires` or `L expires`, if the line has those in place of `lease expires`.
pub(crate) fn lock_expiry(cursor: &Cursor, names: &SymbolTable) -> Option<Span> {
    let mut rest = *cursor;
    let has_keyword = spells(rest.peek().text, "lock");
    if has_keyword {
        rest.take();
    }
    let has_name = matches!(names.lookup(rest.peek().text), Some(Symbol::Lock(_)));
    if has_name {
        rest.take();
    }
    let verb = rest.take();
    let is_expiry = find_keyword(verb.text, &["expires", "expired"]).is_some();
    let is_last = matches!(rest.kind(), None | Some(PieceKind::Arrow));
    ((has_keyword || has_name) && is_expiry && is_last).then(|| cursor.peek().span.to(verb.span))
}

/// Whether an action or a fault follows the next word.
pub(crate) fn is_subject(cursor: &Cursor) -> bool {
    let second = cursor.after_name().peek().text;
    find_keyword(second, &ACTIONS).is_some() || is_fault(second)
}

/// Whether the line is a goal, and no statement about something named `always` or `finally`.
pub(crate) fn is_goal(cursor: &Cursor, names: &SymbolTable) -> bool {
    let first = cursor.peek().text;
    if find_keyword(first, &GOALS).is_none() {
        return false;
    }
    // A statement has no operator before its arrow.
    let mut rest = *cursor;
    while !matches!(rest.kind(), None | Some(PieceKind::Operator | PieceKind::Arrow)) {
        rest.take();
    }
    rest.kind() == Some(PieceKind::Operator) || names.lookup(first).is_none() && !is_subject(cursor)
}

/// Whether the line accepts a harm, and is no statement about something named `allow`.
pub(crate) fn is_allowance(cursor: &Cursor, names: &SymbolTable) -> bool {
    let first = cursor.peek().text;
    if !spells(first, ALLOW) {
        return false;
    }
    let is_name = names.lookup(first).is_some() || is_subject(cursor);
    !is_name || is_harm(cursor.peek_second())
}

/// Whether the word is the name of a harm. No action or fault has such a name.
pub(super) fn is_harm(word: &str) -> bool {
    find_keyword(word, &Harm::ALL.map(Harm::as_text)).is_some()
}
