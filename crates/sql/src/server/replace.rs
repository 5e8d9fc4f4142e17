//! Replaces some tokens of a statement, and keeps the rest of its text as it is.

use crate::script::lex::{Dialect, Token, spans};
use std::ops::Range;

/// `replace` gets all tokens and a place. It may say how many of them give way there, and to what.
pub(super) fn replace_tokens(
    text: &str,
    dialect: Dialect,
    replace: impl Fn(&[Token], usize) -> Option<(usize, String)>,
) -> String {
    let (tokens, bytes): (Vec<Token>, Vec<Range<usize>>) = spans(Some(dialect), text).unzip();
    let mut result = String::new();
    let mut copied = 0;
    for place in 0..tokens.len() {
        if bytes[place].start >= copied
            && let Some((count, replacement)) = replace(&tokens, place)
        {
            result += &text[copied..bytes[place].start];
            result += &replacement;
            copied = bytes[place + count - 1].end;
        }
    }
    result + &text[copied..]
}
