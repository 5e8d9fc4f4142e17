//! Returns the two things that nearly every call answers with, a grant and a row, as arrays for the classes to name.
//!
//! An array takes one call into JavaScript, where an object takes several for each property.

use fencelab::{lease::Grant, store::Row};
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_name = Array)]
    type GrantParts;

    #[wasm_bindgen(constructor, js_class = "Array")]
    fn new(token: Option<u64>, number: u32, granted_at: u32, expires_at: u32) -> GrantParts;

    #[wasm_bindgen(js_name = Array)]
    type RowParts;

    #[wasm_bindgen(constructor, js_class = "Array")]
    fn new(watermark: Option<u64>, is_null: bool, version: u32, write: u32) -> RowParts;
}

#[cfg(not(feature = "package"))]
#[wasm_bindgen(typescript_custom_section)]
const TYPES: &'static str = "
export type GrantParts = [token: bigint, number: number, grantedAt: number, expiresAt: number];
export type RowParts = [watermark: bigint | undefined, isNull: boolean, version: number, write: number];
";

/// A grant without its holder, whose name the caller has.
pub fn grant(grant: Grant) -> JsValue {
    let Grant { holder: _, token, number, granted_at, expires_at } = grant;
    GrantParts::new(token.map(|token| token.0), number, granted_at.0, expires_at.0).into()
}

/// A row without its value, which the machine doesn't have.
pub fn row(row: Row) -> JsValue {
    let Row { value: _, watermark, null, version, write } = row;
    RowParts::new(watermark.map(|token| token.0), null, version, write).into()
}
