//! Reads the fields of plain JavaScript objects.
//!
//! Field by field, since a general deserializer would make up a tenth of the download.

#[cfg(feature = "csr")]
use fencelab::wording::Lang;
use js_sys::{Array, Reflect};
use wasm_bindgen::{JsError, JsValue};

/// What was read, or which field is missing.
pub type Read<T> = Result<T, JsError>;

pub fn field(object: &JsValue, key: &str) -> Read<JsValue> {
    Reflect::get(object, &JsValue::from_str(key)).map_err(|_| wrong(key))
}

pub fn text(object: &JsValue, key: &str) -> Read<String> {
    field(object, key)?.as_string().ok_or_else(|| wrong(key))
}

#[cfg(feature = "csr")]
pub fn lang(object: &JsValue) -> Read<Lang> {
    text(object, "lang")?.parse().map_err(|_| wrong("lang"))
}

pub fn list<T>(object: &JsValue, key: &str, read: fn(&JsValue) -> Read<T>) -> Read<Vec<T>> {
    let list = field(object, key)?;
    if !Array::is_array(&list) {
        return Err(wrong(key));
    }
    items(&list, read)
}

/// The items of a list within a list.
pub fn items<T>(list: &JsValue, read: fn(&JsValue) -> Read<T>) -> Read<Vec<T>> {
    Array::from(list).iter().map(|item| read(&item)).collect()
}

/// An item that is a text.
pub fn string(item: &JsValue) -> Read<String> {
    item.as_string().ok_or_else(|| wrong("text"))
}

pub fn wrong(key: &str) -> JsError {
    JsError::new(&["the island was not given a good `", key, "`"].concat())
}
