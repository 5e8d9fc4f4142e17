//! Tests that follow a text through several stages.

mod captions;
mod figure;
mod named_controls;
mod picked_controls;
mod stories;
