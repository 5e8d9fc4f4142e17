//! Parses goals (`always Stock >= 0`) and their comparisons.

use super::{
    ast::{Comparison, Goal},
    cursor::{Cursor, Unreadable, Word},
    duration::squeezed,
    lex::PieceKind,
    names::{Names, as_number, unreadable},
    plain::plain_piece,
    problem::Problem,
    spelling::keyword,
    statement::is_subject,
};
use std::cmp::Ordering::{self, Equal, Greater, Less};

/// The words that start a goal. They aren't reserved: a client may have such a name.
pub(crate) const GOALS: [&str; 2] = ["always", "finally"];

const SIGNS: [&str; 6] = ["=", "!=", "<", "<=", ">", ">="];

/// Whether the line is a goal, and no statement about something named `always` or `finally`.
pub(super) fn is_goal(cursor: &Cursor, names: &Names) -> bool {
    let first = cursor.here().text;
    if keyword(first, &GOALS).is_none() {
        return false;
    }
    // A statement has no operator before its arrow.
    let mut rest = *cursor;
    while !matches!(rest.kind(), None | Some(PieceKind::Operator | PieceKind::Arrow)) {
        rest.take();
    }
    rest.kind() == Some(PieceKind::Operator) || names.thing(first).is_none() && !is_subject(cursor)
}

/// Parses a line that starts with `always` or `finally`.
pub(super) fn line(cursor: &mut Cursor, names: &mut Names) -> Result<Goal, Unreadable> {
    let first = cursor.accept(cursor.among(&GOALS));
    if cursor.is_punctuation() {
        return Err(cursor.stray());
    }
    let name = cursor.name("store")?;
    let store = names.store(Some(name), name)?;
    let row = cursor.eat("row").then(|| names.row(cursor.name("row")?)).transpose()?;
    let comparison = comparison(cursor)?;
    cursor.done()?;
    Ok(Goal {
        line: first.line,
        span: first.span.to(cursor.end_of_last()),
        always: first.text == "always",
        store,
        row: row.unwrap_or_default(),
        comparison,
    })
}

/// `>= 0`, `= "done"`
pub(crate) fn comparison(cursor: &mut Cursor) -> Result<Comparison, Unreadable> {
    let allowed: &[Ordering] = match &*plain_piece(PieceKind::Operator, cursor.here().text) {
        "=" | "==" => &[Equal],
        "!=" => &[Less, Greater],
        "<" => &[Less],
        "<=" => &[Less, Equal],
        ">" => &[Greater],
        ">=" => &[Greater, Equal],
        _ => return Err(no_sign(cursor)),
    };
    cursor.take();
    cursor.complete_with(&["0"]);
    let word = cursor.amount(false);
    let plain = squeezed(word.text);
    if let Ok(number) = plain.parse() {
        cursor.accept(Word { text: &plain, ..word });
        return Ok(Comparison::Number { allowed, number });
    }
    // Texts have no order.
    let takes_text = matches!(allowed, [Equal] | [Less, Greater]);
    let is_bare_text = takes_text && word.text.starts_with(char::is_alphabetic);
    if cursor.kind() == Some(PieceKind::Quoted) || is_bare_text {
        let text = cursor.value(&["empty"])?;
        if let Some(number) = as_number(text) {
            return Ok(Comparison::Number { allowed, number });
        }
        if takes_text {
            return Ok(Comparison::Text { equal: allowed == [Equal], text: text.to_owned() });
        }
    }
    Err(unreadable(Problem::BadNumber { word: word.text.into() }, word))
}

/// It has no fix: all signs look alike, and a wrong guess would change what's checked.
fn no_sign(cursor: &Cursor) -> Unreadable {
    cursor.complete_with(&SIGNS);
    let (word, known) = (cursor.here().text.into(), SIGNS.join(", ").into());
    unreadable(Problem::UnknownSetting { word, known }, cursor.here())
}
