//! JavaScript bindings for fencelab: what `import … from "fencelab"` gives you in a browser and in
//! Node.
//!
//! The bindings have no rules of their own. They read JavaScript values (`argument.rs`), call the
//! core, and return plain objects (`shape.rs`) in which ids are names, offsets count UTF-16 code
//! units, and tokens are `bigint`s. The types are declared in `types/`; a test compares them
//! with real results. `README.md` explains how the npm package is built.

mod answer;
mod argument;
mod compat;
#[cfg(feature = "draw")]
mod draw;
mod error;
mod explore;
mod leases;
mod names;
mod panic;
mod run;
mod shape;
mod store;
mod text;
mod tokens;
mod types;
mod utf16;
mod view;

#[cfg(feature = "draw")]
pub use draw::draw;
pub use explore::explore;
pub use leases::LeaseManager;
pub use run::{flips, handles, run};
pub use store::FencedStore;
pub use text::{edit, format, parse, set_policy, set_time};
pub use tokens::TokenGenerator;

use wasm_bindgen::prelude::*;

/// Runs when the module is loaded, and again after a panic.
#[wasm_bindgen(start, skip_typescript)]
fn start() {
    panic::tell_the_caller();
}
