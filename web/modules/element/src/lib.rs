//! The module of `fencelab/element`. Unlike the site's figure, it has the sentences for mistakes, which learners
//! shouldn't have to download.

#![cfg(target_arch = "wasm32")]

use fencelab_playground::Island;
use wasm_bindgen::prelude::*;
use web_sys::Element;

/// See [`fencelab_playground::mount_element`].
#[wasm_bindgen]
pub fn mount_element(
    root: Element,
    host: &Element,
    text: String,
    now: Option<String>,
    is_chinese: bool,
    width: f64,
) -> Result<Island, JsValue> {
    fencelab_playground::mount_element(root, host, text, now, is_chinese, width)
}
