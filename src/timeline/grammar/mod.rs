//! The second stage: from lines of words to a timeline, by recursive descent.
//!
//! Start at [`Parser`], which hands each line to `header`, `statement`, `expect`, `goal`, `allowance` or `figure`.
//! Those take words from a [`Cursor`], and look names up in the [`SymbolTable`]. A line ends at its first [`Problem`],
//! which is only data here: the next stage has the sentences.

mod allowance;
mod claim;
mod clock;
mod cursor;
mod error;
mod expect;
mod figure;
mod goal;
mod habit;
mod header;
mod lookalikes;
mod name_kind;
mod no_effect;
mod parsed;
mod parser;
mod problem;
mod quote;
mod recognise;
mod recorder;
mod statement;
mod symbols;
mod warnings;

pub use error::{Diagnostic, Severity};
pub use habit::Habit;
pub use name_kind::NameKind;
pub use parsed::Parsed;
pub use parser::parse_as_typed;
pub use problem::{Code, Mistake, Problem};
pub use quote::{QUOTE_CHARS_MAX, Quote};
pub use recognise::has_timeline_line;

pub(crate) use claim::reason_word;
pub(crate) use cursor::Cursor;
pub(crate) use error::{ParseError, sort_diagnostics};
pub(crate) use goal::parse_comparison;
pub(crate) use header::ALL_SETTINGS;
pub(crate) use parser::{Parser, size_error};
pub(crate) use recorder::{Candidate, CompletionRecorder};
pub(crate) use statement::{
    ACTIONS, WORK_OPTIONS, WRITE_OPTIONS, action_parser, is_fault, is_subject, parse_lock_name,
};
pub(crate) use symbols::SymbolTable;
