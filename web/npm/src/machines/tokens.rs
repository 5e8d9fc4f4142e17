//! `TokenGenerator` for JavaScript: mints a fencing token for each grant.

use super::convert::{duration, wrong};
use crate::error::Outcome;
use fencelab::{AtEnd, LockOptions, Token, TokenGenerator, TokenSource, Width, ids::LockId};
use std::collections::BTreeMap;
use wasm_bindgen::prelude::*;

/// The state of a `TokenGenerator`.
#[cfg_attr(feature = "package", wasm_bindgen(skip_typescript))]
#[cfg_attr(not(feature = "package"), wasm_bindgen)]
#[derive(Default)]
pub struct RawTokenGenerator {
    generator: TokenGenerator,
    locks: BTreeMap<String, u32>,
}

#[wasm_bindgen]
impl RawTokenGenerator {
    #[wasm_bindgen(constructor)]
    pub fn new() -> Self {
        Self::default()
    }

    #[wasm_bindgen(js_name = setSource)]
    pub fn set_source(&mut self, lock: &str, kind: &str, first: Option<u64>, ahead: Option<u32>) {
        let lock = self.add(lock);
        self.generator.set_source(lock, source(kind, first, ahead));
    }

    #[wasm_bindgen(js_name = setWidth)]
    pub fn set_width(&mut self, lock: &str, bits: u32, at_end: &str) -> Outcome<()> {
        let width = Some(width(bits, at_end));
        let options = LockOptions { width, ..LockOptions::default() };
        options.check().map_err(|error| wrong("width.bits", &error))?;

        let lock = self.add(lock);
        self.generator.set_width(lock, width);
        Ok(())
    }

    pub fn mint(&mut self, lock: &str, client_clock: f64) -> Option<u64> {
        let lock = self.add(lock);
        self.generator.mint(lock, duration(client_clock)).map(|token| token.0)
    }

    #[wasm_bindgen(js_name = nextToken)]
    pub fn next_token(&self, lock: &str) -> Option<u64> {
        self.generator.next_token(self.id(lock)).map(|token| token.0)
    }

    pub fn locks(&self) -> Vec<String> {
        self.locks.keys().cloned().collect()
    }
}

impl RawTokenGenerator {
    /// An unknown lock has the next id.
    fn id(&self, lock: &str) -> LockId {
        let next = self.locks.len().try_into().unwrap_throw();
        LockId(self.locks.get(lock).copied().unwrap_or(next))
    }

    fn add(&mut self, lock: &str) -> LockId {
        let id = self.id(lock);
        self.locks.insert(lock.to_owned(), id.0);
        id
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
