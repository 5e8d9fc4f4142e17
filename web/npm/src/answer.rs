//! Builds the machines' replies for JavaScript: objects that say yes or no first.

use crate::{error::Outcome, shape::Naming, utf16::Offsets};
use fencelab::ids::Cast;
use js_sys::{Object, Reflect};
use serde::Serialize;
use wasm_bindgen::{JsCast, prelude::*};

/// `{ [flag]: true, …details }`
pub fn yes(flag: &str, details: &impl Serialize) -> Outcome {
    let answer = Object::new();
    set(&answer, flag, &true.into());
    Ok(Object::assign(&answer, plain(details)?.unchecked_ref()).into())
}

/// `{ [flag]: false, reason, … }`. In the core's data, the reason is the `kind`.
pub fn no(flag: &str, reason: &impl Serialize) -> Outcome {
    let details = plain(reason)?;
    let kind = Reflect::get(&details, &KIND.into()).unwrap_or_default();
    let answer = Object::new();
    set(&answer, flag, &false.into());
    set(&answer, "reason", &kind);
    Object::assign(&answer, details.unchecked_ref());
    let _ = Reflect::delete_property(&answer, &KIND.into());
    Ok(answer.into())
}

const KIND: &str = "kind";

/// Converts data that contains no ids.
pub fn plain(value: &impl Serialize) -> Outcome {
    Naming { cast: &Cast::default(), offsets: &Offsets::default() }.shape(value)
}

/// Sets a property of a new, ordinary object, which can't fail.
fn set(answer: &Object, property: &str, value: &JsValue) {
    let _ = Reflect::set(answer, &property.into(), value);
}
