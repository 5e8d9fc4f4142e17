//! The third stage: from the grammar's problems to diagnostics that help.
//!
//! [`parse`] runs the grammar and, if that finds errors, the repairs. A diagnostic is put into words only when it's
//! shown: by `specific` if its `cause` is known, and by `general` otherwise.

mod cause;
mod diagnose;
mod general;
mod message;
mod repair;
mod repetition;
mod specific;
mod token_words;

pub use diagnose::parse;

pub(crate) use message::{fix_label, message_and_help};
pub(crate) use repair::repairs_in_program;
