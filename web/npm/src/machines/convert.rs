//! Converts times, errors, and the two things that nearly every call answers with: a lease and a row.
//!
//! Those two become arrays for the classes to name. An array takes one call into JavaScript, where an object takes
//! several for each property.

use crate::error::bad_argument;
use core::time::Duration;
use fencelab::{Lease, LockError, Token, say};
use js_sys::Error;
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_name = Array)]
    type LeaseParts;

    #[wasm_bindgen(constructor, js_class = "Array")]
    fn new(token: u64, number: u32, manager: u32, granted_at: f64, expires_at: f64) -> LeaseParts;

    #[wasm_bindgen(js_name = Array)]
    type RowParts;

    #[wasm_bindgen(constructor, js_class = "Array")]
    fn new(value: JsValue, watermark: Option<u64>, version: u32) -> RowParts;
}

#[cfg(not(feature = "package"))]
#[wasm_bindgen(typescript_custom_section)]
const TYPES: &'static str = "
export type LeaseParts = [token: bigint, number: number, manager: number, grantedAt: number, expiresAt: number];
export type RowParts = [value: unknown, watermark: bigint | undefined, version: number];
";

/// A lease without the names of its lock and its holder, which the caller has.
pub fn lease(lease: &Lease) -> JsValue {
    let Lease { token, number, service, granted_at, expires_at, .. } = *lease;
    LeaseParts::new(token.0, number, service, ms(granted_at), ms(expires_at)).into()
}

pub fn row(value: JsValue, watermark: Option<Token>, version: u32) -> JsValue {
    RowParts::new(value, watermark.map(|token| token.0), version).into()
}

/// Converts milliseconds that aren't negative. `Duration::from_secs_f64` would round a date to another millisecond.
#[expect(clippy::cast_possible_truncation, reason = "a number that is too large stays too large")]
pub fn duration(ms: f64) -> Duration {
    if ms == f64::INFINITY {
        return Lease::FOREVER;
    }
    Duration::from_millis(ms as u64) + Duration::from_nanos((ms.fract() * 1e6).round() as u64)
}

pub fn ms(time: Duration) -> f64 {
    if time == Lease::FOREVER {
        return f64::INFINITY;
    }
    time.as_secs() as f64 * 1e3 + f64::from(time.subsec_nanos()) / 1e6
}

/// The error to throw for this argument.
pub fn wrong(argument: &str, error: &LockError) -> Error {
    bad_argument(argument, &|lang| {
        let sentence = error.sentence(lang);
        say!(lang, zh: "{argument}：{sentence}", en: "{argument}: {sentence}")
    })
}

/// The error to throw for a call whose arguments are the properties of `object`.
pub fn wrong_in(object: &str, error: &LockError) -> Error {
    let property = match error {
        LockError::InvalidLease(_) | LockError::NoLease => ".lease",
        LockError::InvalidLockDelay(_) => ".lockDelay",
        LockError::InvalidBits(_) => ".width.bits",
        LockError::Ambiguous => ".client",
        // A time that the caller has named is checked first, so only the clock is left.
        LockError::TimeWentBack { .. } | LockError::TimeLimit => {
            return wrong("options.clock", error);
        }
        LockError::UnknownLock(_)
        | LockError::Held { .. }
        | LockError::LockDelay { .. }
        | LockError::NotHolder
        | LockError::NoTokenLeft => "",
    };
    wrong(&format!("{object}{property}"), error)
}
