//! Edits for timeline editors: every change in the picture is an edit of the text.

pub mod compare;
pub mod drag;
pub mod flip;
mod insert;
pub mod options;
pub mod reschedule;
pub mod taps;
pub mod track;

pub use insert::{delete, duplicate, insert};
