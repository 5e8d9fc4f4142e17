//! Tells a semicolon that ends a statement from one within the body of a routine or a block.

use super::lex::{Kind, Token, after};

/// What MySQL and MariaDB can create with a body.
const WITH_BODY: [&str; 5] = ["EVENT", "FUNCTION", "PACKAGE", "PROCEDURE", "TRIGGER"];

/// The blocks that have no `BEGIN`, and repeat their first word after their `END`.
const CONTROL_BLOCKS: [&str; 6] = ["CASE", "FOR", "IF", "LOOP", "REPEAT", "WHILE"];

/// Outside of `BEGIN … END`, each of these may open a body whose end we can't tell.
const OPEN_BODIES: [&str; 7] = ["AS", "DECLARE", "DO", "IS", "LOOP", "REPEAT", "THEN"];

pub(crate) fn defines_routine(tokens: &[Token]) -> bool {
    let mut head = tokens.iter().take_while(|token| !token.is("("));
    head.next().is_some_and(|verb| verb.is("CREATE"))
        && head.any(|token| token.is_any(&["FUNCTION", "PROCEDURE", "TRIGGER"]))
}

/// Whether a semicolon after these tokens is within a routine's body: PostgreSQL's `BEGIN ATOMIC`,
/// or MySQL's `BEGIN` in a file without `DELIMITER`.
pub(super) fn is_in_body(tokens: &[Token]) -> bool {
    if !defines_routine(tokens) {
        return false;
    }
    let mut depth = 0;
    for (place, token) in tokens.iter().enumerate().skip(1) {
        let before = &tokens[place - 1];
        if before.is("END") && token.is_any(&["IF", "LOOP", "REPEAT", "WHILE"]) {
            // That `END` has closed no `BEGIN` and no `CASE`.
            depth += 1;
        } else if before.is(".") || before.is("END") && token.is("CASE") {
            continue;
        } else if token.is_any(&["BEGIN", "CASE"]) {
            depth += 1;
        } else if token.is("END") {
            depth -= 1;
        }
    }
    depth > 0
}

/// After `DELIMITER //`, the server still ends a statement at a semicolon outside a body. Returns
/// whether that's surely so after these tokens.
pub(crate) fn is_complete(tokens: &[Token]) -> bool {
    if !may_have_body(tokens) {
        return true;
    }
    let mut depth = 0;
    for (place, token) in tokens.iter().enumerate() {
        if token.is("BEGIN") {
            depth += 1;
        } else if depth > 0 && closes_begin(tokens, place) {
            depth -= 1;
        } else if depth == 0 && token.is_any(&OPEN_BODIES) {
            return false;
        }
    }
    depth == 0
}

fn may_have_body(tokens: &[Token]) -> bool {
    let [first, second, ..] = tokens else { return false };
    if first.is_any(&["CREATE", "ALTER"]) {
        return !second.is("TABLE") && tokens.iter().any(|token| token.is_any(&WITH_BODY));
    }
    let is_label = second.is(":") || second.kind == Kind::Value && !second.has_space_before;
    let is_block = first.is("BEGIN") && after(tokens, "BEGIN WORK").is_none();
    is_label || is_block || first.is("DECLARE") || first.is_any(&CONTROL_BLOCKS)
}

/// The `END` of a `CASE` expression, and a column called `end`, follow no semicolon.
fn closes_begin(tokens: &[Token], place: usize) -> bool {
    let before = &tokens[place - 1];
    tokens[place].is("END")
        && (before.is_inner_semicolon() || before.is("BEGIN"))
        && !tokens.get(place + 1).is_some_and(|next| next.is_any(&CONTROL_BLOCKS))
}
