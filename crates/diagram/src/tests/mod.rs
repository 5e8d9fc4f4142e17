//! Tests that follow a text through several stages.

mod fallback;
mod figure;
mod stories;
