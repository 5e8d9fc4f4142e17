//! Adds the TypeScript types to the `.d.ts` file that is generated from this crate.

use wasm_bindgen::prelude::*;

#[cfg(all(test, feature = "package"))]
mod generate;

#[wasm_bindgen(typescript_custom_section)]
const CLASSES: &'static str = include_str!("../types/classes.d.ts");

#[wasm_bindgen(typescript_custom_section)]
const OPTIONS: &'static str = include_str!("../types/options.d.ts");

#[wasm_bindgen(typescript_custom_section)]
const TEXT: &'static str = include_str!("../types/text.d.ts");

#[wasm_bindgen(typescript_custom_section)]
const RUN: &'static str = include_str!("../types/run.d.ts");

#[wasm_bindgen(typescript_custom_section)]
const EXPLORE: &'static str = include_str!("../types/explore.d.ts");

#[wasm_bindgen(typescript_custom_section)]
const MACHINES: &'static str = include_str!("../types/machines.d.ts");

#[wasm_bindgen(typescript_custom_section)]
const ERRORS: &'static str = include_str!("../types/errors.d.ts");

#[wasm_bindgen(typescript_custom_section)]
const JSON: &'static str = include_str!("../types/json.d.ts");
