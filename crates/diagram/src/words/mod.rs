//! The texts that several stages share. The labels in a picture are in `paint/labels/`.

mod faults;
mod figure;
mod interface;

pub(crate) use faults::{clock, lock_fault, store_fault};
pub use figure::{Words, checks, policy, time, to_drag, value, words};
pub use interface::{colon, handle_name};
