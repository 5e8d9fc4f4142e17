//! JavaScript bindings for fencelab: what `import … from "fencelab"` gives you in a browser and in
//! Node.
//!
//! The bindings have no rules of their own. They read JavaScript values (`argument.rs`), call the
//! core, and return plain objects (`shape.rs`) in which ids are names, offsets count UTF-16 code
//! units, and tokens are `bigint`s. The types are declared in `types/`; a test compares them
//! with real results. `README.md` explains how the npm package is built.

// The site's module leaves most exports out, and so uses only some of what they share.
#![cfg_attr(not(feature = "package"), allow(dead_code))]

mod answer;
mod argument;
#[cfg(feature = "draw")]
mod draw;
mod error;
mod explore;
#[cfg(feature = "package")]
mod handles;
#[cfg(feature = "package")]
mod leases;
#[cfg(feature = "package")]
mod panic;
#[cfg(feature = "draw")]
mod poster;
mod run;
mod shape;
mod source;
#[cfg(feature = "package")]
mod store;
#[cfg(feature = "package")]
mod text;
#[cfg(feature = "package")]
mod tokens;
mod types;
mod utf16;
mod view;

#[cfg(feature = "draw")]
pub use draw::draw;
pub use explore::explore;
#[cfg(feature = "draw")]
pub use poster::poster;
pub use run::run;
#[cfg(feature = "package")]
pub use {
    handles::{flips, handles},
    leases::LeaseManager,
    store::FencedStore,
    text::{edit, format, parse, set_policy, set_time},
    tokens::TokenGenerator,
};

/// Runs when the module is loaded, and again after a panic.
#[cfg(feature = "package")]
#[wasm_bindgen::prelude::wasm_bindgen(start, skip_typescript)]
fn start() {
    panic::tell_the_caller();
}
