//! The properties of islands, and how they are read from a page's data.

use fencelab::wording::Lang;
use js_sys::JSON;
use serde::{
    Deserialize, Deserializer, Serialize,
    de::{DeserializeOwned, Error},
};
use serde_wasm_bindgen::Serializer;
use std::rc::Rc;
use wasm_bindgen::{JsError, JsValue};
use yew::prelude::*;

/// The properties of an island that has only its content. They never change, so comparing pointers is enough.
#[derive(Properties, Deserialize)]
#[serde(transparent)]
pub struct IslandProps<Data> {
    /// The content.
    pub data: Rc<Data>,
}

impl<Data> PartialEq for IslandProps<Data> {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.data, &other.data)
    }
}

impl<Data> From<Data> for IslandProps<Data> {
    fn from(data: Data) -> Self {
        Self { data: Rc::new(data) }
    }
}

/// Reads a plain JavaScript object. An error names the field that is missing or wrong.
pub fn read<Data: DeserializeOwned>(object: &JsValue) -> Result<Data, JsError> {
    let deserializer = serde_wasm_bindgen::Deserializer::from(object.clone());
    serde_path_to_error::deserialize(deserializer)
        .map_err(|error| JsError::new(&format!("the island was not given good data: {error}")))
}

/// `None` unless the text is JSON with that data.
pub fn from_json<Data: DeserializeOwned>(json: &str) -> Option<Data> {
    read(&JSON::parse(json).ok()?).ok()
}

/// Makes a plain JavaScript object. It fails only for maps with odd keys and 64-bit numbers, which no island sends.
pub fn to_object(data: &impl Serialize) -> JsValue {
    data.serialize(&Serializer::new().serialize_maps_as_objects(true)).unwrap_or_default()
}

/// The same as JSON.
pub fn to_json(data: &impl Serialize) -> String {
    JSON::stringify(&to_object(data)).map(String::from).unwrap_or_default()
}

/// Reads any tag of a language, such as `zh` or `zh-CN`.
pub fn language_tag<'de, D: Deserializer<'de>>(from: D) -> Result<Lang, D::Error> {
    String::deserialize(from)?.parse().map_err(D::Error::custom)
}
