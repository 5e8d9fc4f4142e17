//! JavaScript bindings for fencelab: what `import … from "fencelab"` gives you in a browser and in
//! Node.
//!
//! The bindings have no rules of their own. They read JavaScript values (`argument.rs`), call the
//! core, and return plain objects (`shape.rs`) in which ids are names, offsets count UTF-16 code
//! units, and tokens are `bigint`s. The three classes have a way of their own (`machines/`).
//! `README.md` explains how the npm package is built.

// The site's module and the classes' module leave most exports out, and so use only some of what they share.
#![cfg_attr(not(feature = "package"), allow(dead_code))]

mod argument;
#[cfg(feature = "draw")]
mod draw;
mod error;
#[cfg(feature = "timelines")]
mod explore;
#[cfg(feature = "package")]
mod handles;
#[cfg(feature = "machines")]
mod machines;
#[cfg(feature = "machines")]
mod panic;
#[cfg(feature = "draw")]
mod pauses;
mod plain;
#[cfg(feature = "draw")]
mod poster;
#[cfg(feature = "timelines")]
mod run;
mod shape;
mod source;
#[cfg(feature = "package")]
mod text;
mod types;
mod utf16;
mod view;

#[cfg(feature = "draw")]
pub use {draw::draw, poster::poster};
#[cfg(feature = "timelines")]
pub use {explore::explore, run::run};
#[cfg(feature = "package")]
pub use {
    handles::{flips, handles},
    text::{edit, format, parse, set_policy, set_time},
};
