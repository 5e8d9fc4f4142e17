//! Recognises habits from other languages in a program's statements.

use crate::timeline::{
    PieceKind,
    grammar::{Cursor, Habit, SymbolTable},
    words::{find_keyword, first_char},
};

/// The habit in a line that begins with no statement.
pub(super) fn habit_of_line(mut cursor: Cursor) -> Option<Habit> {
    let first = cursor.peek().text;
    if find_keyword(first, &["while", "for", "loop", "continue"]).is_some() {
        return Some(Habit::Loop);
    }
    if find_keyword(first, &["elif", "elseif"]).is_some() {
        return Some(Habit::ElseIf);
    }
    while !cursor.at_end() {
        let word = cursor.take().text;
        if word == "=" || word.ends_with("--") || word.ends_with("++") {
            return Some(Habit::Variable);
        }
    }
    first.contains('.').then_some(Habit::Method)
}

/// The habit in a `write` with a word in place of its value: a store's name, or any word with a value behind it.
pub(super) fn habit_of_write(mut cursor: Cursor, names: &SymbolTable) -> Option<Habit> {
    cursor.take();
    let is_name = first_char(cursor.peek().text).is_alphabetic();
    let name = cursor.take().text;
    cursor.eat_kind(PieceKind::Comma);
    let habit = if name == "value" { Habit::Variable } else { Habit::StoreFirst };
    (is_name && (cursor.at_value() || names.is_store(name))).then_some(habit)
}
