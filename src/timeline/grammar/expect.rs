//! Parses `expect` lines: expectations about the whole run.

use super::{
    claim::parse_rejection_reason,
    cursor::Cursor,
    error::{Diagnostic, ParseError},
    name_kind::NameKind,
    problem::Problem,
    symbols::{Symbol, SymbolTable},
};
use crate::{
    ids::RowId,
    time::Ms,
    timeline::{
        ast::{Expect, FinalClaim, Property},
        words::{PieceKind, Word, closest_match, find_keyword, spell_name},
    },
    token::Token,
};

/// Parses a line that starts with `expect`.
pub(super) fn parse_expect(
    cursor: &mut Cursor,
    names: &mut SymbolTable,
) -> Result<Expect, ParseError> {
    cursor.eat("expect");
    let first = cursor.peek();
    let kind = parse_final_claim(cursor, names)?;
    cursor.expect_end()?;
    Ok(Expect { number: first.line, span: first.span.to(cursor.end_of_last()), kind })
}

fn parse_final_claim(
    cursor: &mut Cursor,
    names: &mut SymbolTable,
) -> Result<FinalClaim, ParseError> {
    let first = cursor.peek();
    let properties = Property::ALL.map(Property::as_text);
    let word = cursor.peek_keyword(&properties);
    if names.is_keyword(first.text, &properties)
        && let Ok(property) = word.text.parse()
    {
        cursor.accept(word);
        return parse_property_claim(cursor, property, first);
    }

    match names.lookup(first.text) {
        Some(Symbol::Store(_)) => return parse_store_claim(cursor, names),
        Some(Symbol::Client) => return parse_client_claim(cursor, names),
        Some(Symbol::Lock(_)) => return parse_lock_claim(cursor, names),
        None => {}
    }

    // These words only follow a store, so the first word must be an undeclared one.
    if find_keyword(cursor.peek_second(), &["=", "empty", "row", "watermark"]).is_some() {
        return parse_store_claim(cursor, names);
    }

    let mut known: Vec<&str> = properties.to_vec();
    let cast = &names.cast;
    let things = cast.stores.iter().chain(&cast.clients).chain(&cast.locks);
    let spelled: Vec<String> = things.map(|name| spell_name(name)).collect();
    known.extend(spelled.iter().map(String::as_str));
    Err(cursor.unknown_word(&known, |word| Problem::UnknownExpectation { word }))
}

/// `tokens-regressed holds`, `… violated`, `… at 13s`
fn parse_property_claim(
    cursor: &mut Cursor,
    property: Property,
    first: Word,
) -> Result<FinalClaim, ParseError> {
    if cursor.eat("holds") {
        Ok(FinalClaim::Holds(property))
    } else if cursor.eat("violated") {
        Ok(FinalClaim::Violated(property))
    } else if cursor.eat("at") {
        Ok(FinalClaim::ViolatedAt(property, cursor.time("at 13s")?.value))
    } else {
        Err(incomplete(cursor, first, &["holds", "violated", "at 13s"]))
    }
}

/// `S = "x"`, `S row R = "x"`, `S empty`, `S watermark = 42`, `S watermark none`
fn parse_store_claim(
    cursor: &mut Cursor,
    names: &mut SymbolTable,
) -> Result<FinalClaim, ParseError> {
    let name = cursor.take();
    let store = names.store(Some(name), name)?;
    let row = if cursor.eat("row") {
        let row = cursor.name(NameKind::Row)?;
        names.row(row)?
    } else {
        RowId::default()
    };
    if cursor.eat("empty") {
        return Ok(FinalClaim::Value(store, row, None, parse_moment(cursor)?));
    }
    if cursor.eat("watermark") {
        if cursor.eat("none") {
            return Ok(FinalClaim::Watermark(store, row, None, parse_moment(cursor)?));
        }
        cursor.expect_equals(" = ", "S watermark = 42")?;
        let token = Token(cursor.number()?);
        return Ok(FinalClaim::Watermark(store, row, Some(token), parse_moment(cursor)?));
    }

    cursor.complete_with(&["="]);
    if matches!(cursor.kind(), None | Some(PieceKind::Word)) {
        return Err(incomplete(cursor, name, &["= \"x\"", "empty", "watermark"]));
    }

    cursor.expect_equals(" = ", "S = \"x\"")?;
    let value = names.value(cursor.value(&[])?);
    Ok(FinalClaim::Value(store, row, Some(value), parse_moment(cursor)?))
}

/// `at 13s`, or nothing.
fn parse_moment(cursor: &mut Cursor) -> Result<Option<Ms>, ParseError> {
    if !cursor.eat("at") {
        return Ok(None);
    }
    Ok(Some(cursor.time("at 13s")?.value))
}

/// `A accepted`, `A rejected stale`, `A believes`, `A doubts L at 12s`
fn parse_client_claim(
    cursor: &mut Cursor,
    names: &mut SymbolTable,
) -> Result<FinalClaim, ParseError> {
    let name = cursor.take();
    let client = names.client(name)?;
    let believes = cursor.eat("believes");
    if believes || cursor.eat("doubts") {
        cursor.complete_with_names(NameKind::Lock);
        let is_name = cursor.at_name(names) && !names.is_keyword(cursor.peek().text, &["at"]);
        let lock = if is_name { Some(cursor.take()) } else { None };
        let lock = names.lock(lock, name)?;
        return Ok(FinalClaim::Believes(client, lock, believes, parse_moment(cursor)?));
    }
    if cursor.eat("accepted") {
        Ok(FinalClaim::LastAccepted(client))
    } else if cursor.eat("rejected") {
        Ok(FinalClaim::LastRejected(client, parse_rejection_reason(cursor)?))
    } else {
        Err(incomplete(cursor, name, &["accepted", "rejected", "believes", "doubts"]))
    }
}

/// `L holder = A`, `L free`
fn parse_lock_claim(
    cursor: &mut Cursor,
    names: &mut SymbolTable,
) -> Result<FinalClaim, ParseError> {
    let name = cursor.take();
    let lock = names.lock(Some(name), name)?;
    if cursor.eat("free") {
        return Ok(FinalClaim::Holder(lock, None, parse_moment(cursor)?));
    }
    if !cursor.eat("holder") {
        return Err(incomplete(cursor, name, &["holder = A", "free"]));
    }

    cursor.expect_equals(" = ", "L holder = A")?;
    let holder = cursor.name(NameKind::Client)?;
    let holder = names.client(holder)?;
    Ok(FinalClaim::Holder(lock, Some(holder), parse_moment(cursor)?))
}

fn incomplete(cursor: &Cursor, about: Word, known: &[&str]) -> ParseError {
    let here = cursor.peek();
    let about = about.text.into();
    let all = known.join(", ").into();
    let problem = Problem::IncompleteExpectation { about, known: all };
    let incomplete = Diagnostic::at(problem, here);
    let meant = closest_match(here.text, known).map(str::to_owned);
    incomplete.with_fix_if_any(here.span, meant).into()
}
