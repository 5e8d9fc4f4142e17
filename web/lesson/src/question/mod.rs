//! Questions.

pub mod interview;
