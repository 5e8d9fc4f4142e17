//! Parses the line that accepts a harm: `allow job-ran-twice`.

use super::{
    cursor::Cursor,
    error::{Diagnostic, ParseError, error_at},
    problem::Problem,
    symbols::SymbolTable,
};
use crate::timeline::{
    ast::{Allowance, Harm, Property},
    words::{ALLOW, closest_match, find_keyword},
};

/// Parses a line that starts with `allow`.
pub(super) fn parse_allowance(
    cursor: &mut Cursor,
    _: &mut SymbolTable,
) -> Result<Allowance, ParseError> {
    let first = cursor.accept(cursor.peek_keyword(&[ALLOW]));
    if cursor.at_punctuation() {
        return Err(cursor.stray_piece());
    }

    let Some(harm) = cursor.eat_one_of(&Harm::ALL.map(|harm| (harm.as_text(), harm))) else {
        return Err(not_a_harm(*cursor));
    };
    check_no_second_name(*cursor)?;
    cursor.expect_end()?;
    Ok(Allowance { line: first.line, span: first.span.to(cursor.end_of_last()), harm })
}

/// The error for what stands in place of a harm's name.
fn not_a_harm(cursor: Cursor) -> ParseError {
    // All the rest counts as the name, so that `job ran twice` gets a suggestion.
    let (typed, span) = cursor.rest_until(&[]);
    let hyphenated = typed.replace(' ', "-");
    let line = cursor.peek().line;
    let harms = Harm::ALL.map(Harm::as_text);
    let properties = Property::ALL.map(Property::as_text);

    let nearest = closest_match(&hyphenated, &[&harms[..], &properties].concat())
        .or_else(|| find_keyword(cursor.peek().text, &properties));
    let problem = match nearest {
        Some(cause) if !harms.contains(&cause) => Problem::AllowedCause { cause },
        _ => Problem::UnknownHarm { word: typed.as_str().into() },
    };
    let meant = nearest.filter(|name| harms.contains(name));
    Diagnostic::new(problem, line, span).meaning(meant).into()
}

/// The usual fix for a leftover word would silently drop the second name.
fn check_no_second_name(mut cursor: Cursor) -> Result<(), ParseError> {
    let names = [&Harm::ALL.map(Harm::as_text)[..], &Property::ALL.map(Property::as_text)].concat();
    while !cursor.at_end() {
        let word = cursor.take();
        if closest_match(word.text, &names).is_some() {
            return Err(error_at(Problem::SeveralHarms, word));
        }
    }
    Ok(())
}
