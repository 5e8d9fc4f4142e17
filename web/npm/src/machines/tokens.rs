//! `TokenGenerator` for JavaScript: mints a fencing token for each grant.

use fencelab::{
    ids::LockId,
    named::Names,
    time::Ms,
    token::{AtEnd, Token, TokenGenerator, TokenSource, Width},
};
use wasm_bindgen::prelude::*;

/// The state of a `TokenGenerator`.
#[cfg_attr(feature = "package", wasm_bindgen(skip_typescript))]
#[cfg_attr(not(feature = "package"), wasm_bindgen)]
#[derive(Default)]
pub struct RawTokenGenerator {
    generator: TokenGenerator,
    locks: Names,
}

#[wasm_bindgen]
impl RawTokenGenerator {
    #[wasm_bindgen(constructor)]
    pub fn new() -> Self {
        Self::default()
    }

    #[wasm_bindgen(js_name = setSource)]
    pub fn set_source(&mut self, lock: &str, kind: &str, first: Option<u64>, ahead: Option<u32>) {
        let lock = LockId(self.locks.id(lock));
        self.generator.set_source(lock, source(kind, first, ahead));
    }

    #[wasm_bindgen(js_name = setWidth)]
    pub fn set_width(&mut self, lock: &str, bits: u32, at_end: &str) {
        let lock = LockId(self.locks.id(lock));
        self.generator.set_width(lock, Some(width(bits, at_end)));
    }

    pub fn mint(&mut self, lock: &str, client_clock: u32) -> Option<u64> {
        let lock = LockId(self.locks.id(lock));
        self.generator.mint(lock, Ms(client_clock)).map(|token| token.0)
    }

    #[wasm_bindgen(js_name = nextToken)]
    pub fn next_token(&self, lock: &str) -> Option<u64> {
        let token = match self.locks.find(lock) {
            Some(lock) => self.generator.next_token(LockId(lock)),
            None => TokenGenerator::default().next_token(LockId::default()),
        };
        token.map(|token| token.0)
    }

    pub fn locks(&self) -> Vec<String> {
        self.locks.iter().map(|(name, _)| name.to_owned()).collect()
    }
}

/// The token source with these settings, such as `{ kind: "per-key", from: 41n }`.
pub fn source(kind: &str, first: Option<u64>, ahead: Option<u32>) -> TokenSource {
    let first = Token(first.unwrap_or(1));
    match kind {
        "per-key" => TokenSource::PerKey(first),
        "global" => TokenSource::Global(first),
        "log" => TokenSource::Log(first),
        "sequence" => TokenSource::Sequence { first, ahead: ahead.unwrap_or(32) },
        "uuid" => TokenSource::Uuid,
        "client-time" => TokenSource::ClientTime,
        _ => unreachable!("the class has checked the kind"),
    }
}

/// The width with these settings, such as `{ bits: 8, atEnd: "wrap" }`.
pub fn width(bits: u32, at_end: &str) -> Width {
    let at_end = match at_end {
        "refuse" => AtEnd::Refuse,
        "wrap" => AtEnd::Wrap,
        "epoch" => AtEnd::Epoch,
        _ => unreachable!("the class has checked the ending"),
    };
    Width { bits, at_end }
}
