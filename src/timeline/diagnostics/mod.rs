//! The third stage: from the grammar's problems to diagnostics that help.
//!
//! [`parse`] runs the grammar and, if that finds errors, the repairs. A diagnostic is put into words only when it's shown.

mod diagnose;
mod habits;
mod message;
mod mistakes;
mod no_effect;
mod problems;
mod repair;
mod repetition;

pub use diagnose::parse;

pub(crate) use no_effect::no_effect_message;
pub(crate) use repair::repairs_in_program;
