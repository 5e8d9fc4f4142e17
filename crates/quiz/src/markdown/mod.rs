//! Reads the Markdown of a block. Nothing here knows what a question is.

pub mod fence;
pub mod text;
mod tree;
pub mod typed;

pub use tree::{Item, Node, NodeKind, parse};
