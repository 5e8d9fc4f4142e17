//! Parses the settings of a `client` line, such as `client A  clock -5s  rate 90%`.

use super::setting::setting_error;
use crate::{
    clock::Clock,
    timeline::{
        ast::ClientSpec,
        grammar::{
            clock::{parse_clock_offset, parse_clock_rate},
            cursor::Cursor,
            error::{ParseError, set_once},
            symbols::SymbolTable,
        },
        words::Word,
    },
};

pub(super) const CLIENT_SETTINGS: [&str; 3] = ["clock", "rate", "counts"];

/// Parses what follows the name.
pub(super) fn parse_client_header(
    cursor: &mut Cursor,
    names: &mut SymbolTable,
    name: Word,
) -> Result<(), ParseError> {
    let mut settings = ClientHeader::default();
    let result = settings.parse(cursor);
    names.declare_client(name, settings.spec())?;
    result
}

#[derive(Default)]
struct ClientHeader {
    offset_ms: Option<i32>,
    rate_percent: Option<u32>,
    counts_from_request: Option<bool>,
}

impl ClientHeader {
    fn spec(&self) -> ClientSpec {
        let exact = Clock::default();
        let clock = Clock {
            offset_ms: self.offset_ms.unwrap_or(exact.offset_ms),
            rate_percent: self.rate_percent.unwrap_or(exact.rate_percent),
        };
        ClientSpec { clock, counts_from_request: self.counts_from_request }
    }

    fn parse(&mut self, cursor: &mut Cursor) -> Result<(), ParseError> {
        let mut taken = Vec::new();
        while cursor.has_more(&CLIENT_SETTINGS, &taken) {
            let keyword = cursor.peek_keyword(&CLIENT_SETTINGS);
            taken.push(keyword.text);

            if cursor.eat("clock") {
                set_once(&mut self.offset_ms, parse_clock_offset(cursor)?, keyword)?;
            } else if cursor.eat("rate") {
                set_once(&mut self.rate_percent, parse_clock_rate(cursor)?, keyword)?;
            } else if cursor.eat("counts") {
                cursor.expect_keyword("from")?;
                let from_request = cursor.expect_one_of(&[("request", true), ("reply", false)])?;
                set_once(&mut self.counts_from_request, from_request, keyword)?;
            } else {
                return Err(setting_error(cursor, &CLIENT_SETTINGS));
            }
        }
        Ok(())
    }
}
