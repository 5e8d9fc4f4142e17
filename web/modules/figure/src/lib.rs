//! The module that a page loads first. It has only what a figure needs: the linker drops what isn't exported here.

#![cfg(target_arch = "wasm32")]

use fencelab_playground::Island;
use wasm_bindgen::prelude::*;
use web_sys::Element;

/// See [`fencelab_playground::mount_figure`].
#[wasm_bindgen]
pub fn mount_figure(element: Element, props: &JsValue) -> Result<Island, JsError> {
    fencelab_playground::mount_figure(element, props)
}

/// See [`fencelab_playground::warm_up`].
#[wasm_bindgen]
pub fn warm_up(step: u32) -> bool {
    fencelab_playground::warm_up(step)
}

/// See [`fencelab::program::is_program`].
#[wasm_bindgen]
pub fn is_program(text: &str) -> bool {
    fencelab::program::is_program(text)
}
