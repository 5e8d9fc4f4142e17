//! What the labels of marks say, and where they fit.

pub mod attempt;
mod cuts;
pub mod label;
pub mod line_results;
pub mod pointer;
pub mod words;
