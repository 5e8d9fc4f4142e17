//! Parses goals (`always Stock >= 0`) and their comparisons.

use super::{
    cursor::Cursor,
    error::{ParseError, error_at},
    name_kind::NameKind,
    problem::Problem,
    symbols::SymbolTable,
};
use crate::timeline::{
    ast::{Comparison, Goal},
    words::{GOALS, PieceKind, Word, as_number, normalize_number, plain_piece},
};
use std::cmp::Ordering::{self, Equal, Greater, Less};

const OPERATORS: [&str; 6] = ["=", "!=", "<", "<=", ">", ">="];

/// Parses a line that starts with `always` or `finally`.
pub(super) fn parse_goal(cursor: &mut Cursor, names: &mut SymbolTable) -> Result<Goal, ParseError> {
    let first = cursor.accept(cursor.peek_keyword(&GOALS));
    if cursor.at_punctuation() {
        return Err(cursor.stray_piece());
    }

    let name = cursor.name(NameKind::Store)?;
    let store = names.store(Some(name), name)?;
    let row = if cursor.eat("row") { Some(names.row(cursor.name(NameKind::Row)?)?) } else { None };
    let comparison = parse_comparison(cursor)?;
    cursor.expect_end()?;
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
pub(crate) fn parse_comparison(cursor: &mut Cursor) -> Result<Comparison, ParseError> {
    let allowed: &[Ordering] = match &*plain_piece(PieceKind::Operator, cursor.peek().text) {
        "=" | "==" => &[Equal],
        "!=" => &[Less, Greater],
        "<" => &[Less],
        "<=" => &[Less, Equal],
        ">" => &[Greater],
        ">=" => &[Greater, Equal],
        _ => return Err(missing_operator(cursor)),
    };

    cursor.take();
    cursor.complete_with(&["0"]);
    let word = cursor.peek_amount(false);
    let plain = normalize_number(word.text);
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
    Err(error_at(Problem::BadNumber { word: word.text.into() }, word))
}

/// It has no fix: all signs look alike, and a wrong guess would change what's checked.
fn missing_operator(cursor: &Cursor) -> ParseError {
    cursor.complete_with(&OPERATORS);
    let word = cursor.peek().text.into();
    let known = OPERATORS.join(", ").into();
    error_at(Problem::UnknownSetting { word, known }, cursor.peek())
}
