//! Parses a header line by its first word.

use super::{
    client::{CLIENT_SETTINGS, parse_client_header},
    lock::{LOCK_SETTINGS, parse_lock_header},
    store::{STORE_SETTINGS, parse_store_header},
};
use crate::{
    time::Ms,
    timeline::{
        grammar::{
            cursor::Cursor,
            error::{ParseError, set_once},
            name_kind::NameKind,
            symbols::SymbolTable,
        },
        words::{Word, find_keyword},
    },
};

const HEADER_WORDS: [&str; 4] = ["lock", "store", "client", "step"];

/// The words that can follow the name of a lock, a store or a client.
pub(crate) const ALL_SETTINGS: [&[&str]; 4] =
    [&LOCK_SETTINGS, &["half"], &STORE_SETTINGS, &CLIENT_SETTINGS];

pub(crate) fn is_header_line(cursor: &Cursor) -> bool {
    find_keyword(cursor.peek().text, &HEADER_WORDS).is_some()
}

/// Parses a [header line](is_header_line). If only the name can be parsed, it is still declared, so that other lines
/// don't fail because of it.
pub(crate) fn parse_header(
    cursor: &mut Cursor,
    names: &mut SymbolTable,
    step: &mut Option<Ms>,
) -> Result<(), ParseError> {
    let keyword = cursor.accept(cursor.peek_keyword(&HEADER_WORDS));
    names.mark_declared(keyword.text);

    match keyword.text {
        "lock" => {
            let name = parse_declared_name(cursor, NameKind::Lock)?;
            parse_lock_header(cursor, names, name)
        }
        "store" => {
            let name = parse_declared_name(cursor, NameKind::Store)?;
            parse_store_header(cursor, names, name)
        }
        "client" => {
            let name = parse_declared_name(cursor, NameKind::Client)?;
            parse_client_header(cursor, names, name)
        }
        _ => set_once(step, parse_step(cursor)?, keyword),
    }
}

fn parse_declared_name<'t>(
    cursor: &mut Cursor<'t>,
    kind: NameKind,
) -> Result<Word<'t>, ParseError> {
    let name = cursor.new_name(kind)?;
    cursor.skip_colon();
    Ok(name)
}

fn parse_step(cursor: &mut Cursor) -> Result<Ms, ParseError> {
    let length = cursor.time("1s")?;
    cursor.expect_end()?;
    Ok(length.value)
}
