//! Reads the props of a figure from a plain JavaScript object.
//!
//! Field by field, unlike the other islands: serde would add 8 KB to the first download.

use super::{FigureProps, Fix, Setup};
use crate::draw::{layout::rounded, picture::HandleId, viewport::WIDTH};
use fencelab::ids::StoreId;
use js_sys::{Array, Reflect};
use std::{rc::Rc, str::FromStr};
use wasm_bindgen::{JsError, JsValue};

/// What was read, or which field is missing.
type Read<T> = Result<T, JsError>;

/// `{lang, lesson, name, text, handle?: [kind, line], store?, accepts?: [policy], say?, ask?, names?: [[name, own]], fix?: {label, text, handle?}, folded?, width?, now?}`
pub fn read(object: &JsValue) -> Read<FigureProps> {
    let setup = Setup {
        handle: field(object, "handle").and_then(|it| handle(&it)).ok(),
        store: whole_number(object, "store").map(StoreId).ok(),
        accepts: list(object, "accepts", |policy| said(policy, "accepts")).ok(),
        say: text(object, "say").unwrap_or_default(),
        ask: text(object, "ask").unwrap_or_default(),
        names: list(object, "names", |pair| Ok((text(pair, "0")?, text(pair, "1")?)))
            .unwrap_or_default(),
        fix: field(object, "fix").and_then(|it| fix(&it)).ok(),
        is_folded: field(object, "folded")?.is_truthy(),
    };
    Ok(FigureProps {
        lang: said(&field(object, "lang")?, "lang")?,
        lesson: text(object, "lesson")?,
        name: text(object, "name")?,
        text: text(object, "text")?,
        setup: Rc::new(setup),
        width: field(object, "width")?.as_f64().filter(|width| *width > 0.0).unwrap_or(WIDTH),
        now: text(object, "now").ok(),
        still: false,
    })
}

fn fix(object: &JsValue) -> Read<Fix> {
    let handle = field(object, "handle").and_then(|it| handle(&it)).ok();
    Ok(Fix { label: text(object, "label")?, text: text(object, "text")?, handle })
}

fn handle(pair: &JsValue) -> Read<HandleId> {
    Ok(HandleId { kind: said(&field(pair, "0")?, "handle")?, line: whole_number(pair, "1")? })
}

fn whole_number(object: &JsValue, key: &str) -> Read<u32> {
    let number = field(object, key)?.as_f64();
    number.and_then(|it| u32::try_from(rounded(it)).ok()).ok_or_else(|| wrong(key))
}

fn said<T: FromStr>(value: &JsValue, key: &str) -> Read<T> {
    value.as_string().and_then(|text| text.parse().ok()).ok_or_else(|| wrong(key))
}

fn field(object: &JsValue, key: &str) -> Read<JsValue> {
    Reflect::get(object, &JsValue::from_str(key)).map_err(|_| wrong(key))
}

fn text(object: &JsValue, key: &str) -> Read<String> {
    field(object, key)?.as_string().ok_or_else(|| wrong(key))
}

fn list<T>(object: &JsValue, key: &str, read: fn(&JsValue) -> Read<T>) -> Read<Vec<T>> {
    let list = field(object, key)?;
    if !Array::is_array(&list) {
        return Err(wrong(key));
    }
    Array::from(&list).iter().map(|item| read(&item)).collect()
}

fn wrong(key: &str) -> JsError {
    JsError::new(&format!("the island was not given a good `{key}`"))
}
