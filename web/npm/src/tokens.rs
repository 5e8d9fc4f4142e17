//! `TokenGenerator` for JavaScript: mints a fencing token for each grant.

use crate::{
    argument::{self, Properties},
    error::{Outcome, bad_argument},
};
use fencelab::{
    ids::LockId,
    named::Names,
    time::Ms,
    token::{self, AtEnd, TokenSource, Width},
};
use std::cell::RefCell;
use wasm_bindgen::prelude::*;

#[derive(Default)]
struct State {
    generator: token::TokenGenerator,
    locks: Names,
}

/// Mints a fencing token for each grant. The source matters: only a counter that increases with
/// every grant works for fencing. `LeaseManager` has a generator built in.
#[wasm_bindgen]
#[derive(Default)]
pub struct TokenGenerator(RefCell<State>);

#[wasm_bindgen]
impl TokenGenerator {
    /// Creates a generator. Each lock counts from `1n` until you set another source.
    #[wasm_bindgen(constructor)]
    pub fn new() -> Self {
        Self::default()
    }

    /// Sets the source of a lock's tokens. Setting it again restarts the lock's own counter, which
    /// is how tokens go backward. The shared counter of `global` never does: if you set several
    /// `from`s, the highest one counts.
    #[wasm_bindgen(js_name = setSource)]
    pub fn set_source(
        &self,
        #[wasm_bindgen(unchecked_param_type = "string")] lock: &JsValue,
        #[wasm_bindgen(unchecked_param_type = "TokenSource")] source: &JsValue,
    ) -> Outcome<()> {
        let name = argument::name(lock, "lock")?;
        let source = token_source(source, "source")?;
        let mut state = self.0.borrow_mut();
        let lock = LockId(state.locks.id(&name));
        state.generator.set_source(lock, source);
        Ok(())
    }

    /// Gives a lock's tokens fewer than 64 bits, until the next `setSource`. The counter goes on from
    /// where it is.
    #[wasm_bindgen(js_name = setWidth)]
    pub fn set_width(
        &self,
        #[wasm_bindgen(unchecked_param_type = "string")] lock: &JsValue,
        #[wasm_bindgen(unchecked_param_type = "TokenWidth")] width: &JsValue,
    ) -> Outcome<()> {
        let name = argument::name(lock, "lock")?;
        let width = token_width(width, "width")?;
        let mut state = self.0.borrow_mut();
        let lock = LockId(state.locks.id(&name));
        state.generator.set_width(lock, Some(width));
        Ok(())
    }

    /// The token for the next grant of `lock`. `clientClock` is the time on the client's own clock,
    /// in milliseconds; only the source `client-time` uses it.
    ///
    /// Returns `undefined` when the counter has reached the end of its bits, unless `setWidth` has
    /// told it to wrap around or to start a new epoch.
    #[wasm_bindgen(unchecked_return_type = "bigint | undefined")]
    pub fn mint(
        &self,
        #[wasm_bindgen(unchecked_param_type = "string")] lock: &JsValue,
        #[wasm_bindgen(js_name = clientClock, unchecked_optional_param_type = "number")]
        client_clock: &JsValue,
    ) -> Outcome {
        let name = argument::name(lock, "lock")?;
        let clock = match client_clock.is_undefined() {
            true => Ms::ZERO,
            false => argument::time(client_clock, "clientClock")?,
        };
        let mut state = self.0.borrow_mut();
        let lock = LockId(state.locks.id(&name));
        Ok(state.generator.mint(lock, clock).map_or(JsValue::UNDEFINED, |token| token.0.into()))
    }
}

/// Parses a token source, such as `{ kind: "per-key", from: 41n }`.
pub fn token_source(value: &JsValue, name: &'static str) -> Outcome<TokenSource> {
    let source = Properties::of(value, name)?;
    let kind = argument::word(&source.get("kind")?).unwrap_or_default();
    match kind.as_str() {
        "per-key" => source.token("from").map(TokenSource::PerKey),
        "global" => source.token("from").map(TokenSource::Global),
        "log" => source.token("from").map(TokenSource::Log),
        "sequence" => {
            let ahead = source.if_there("ahead", argument::index)?.unwrap_or(32);
            Ok(TokenSource::Sequence { first: source.token("from")?, ahead })
        }
        "uuid" => Ok(TokenSource::Uuid),
        "client-time" => Ok(TokenSource::ClientTime),
        _ => {
            let path = source.path("kind");
            let message = format!(
                r#"{path} must be one of "per-key", "global", "sequence", "log", "uuid", "client-time""#
            );
            Err(bad_argument(&path, &message))
        }
    }
}

/// Parses a width, such as `{ bits: 8, atEnd: "wrap" }`.
pub fn token_width(value: &JsValue, name: &'static str) -> Outcome<Width> {
    let width = Properties::only(value, name, &["bits", "atEnd"])?;
    let bits = argument::within(&width.get("bits")?, &width.path("bits"), &Width::BITS)?;

    let endings = [("refuse", AtEnd::Refuse), ("wrap", AtEnd::Wrap), ("epoch", AtEnd::Epoch)];
    let at_end = argument::one_of(&width.get("atEnd")?, &width.path("atEnd"), &endings)?;
    Ok(Width { bits, at_end })
}
