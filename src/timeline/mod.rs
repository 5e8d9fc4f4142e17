//! The timeline language: parses a text, and reports what is wrong in it.
//!
//! Parsing never fails. [`parse`] returns what it could understand, and a list of diagnostics.

// A text flows through these folders, and each uses only those before it:
//
// - `words` splits the text into pieces and lines, and knows how words are spelled.
// - `ast` defines what a timeline consists of.
// - `grammar` parses each line, or records the `Problem` that stopped it.
// - `diagnostics` works out what was meant, offers a repair, and words the message.
// - `editor` completes, formats and rewrites a text.
// - `slip` says why a readable text may prove nothing.

#[doc(hidden)]
pub mod ast;
pub(crate) mod diagnostics;
pub(crate) mod editor;
pub(crate) mod grammar;
#[doc(hidden)]
pub mod limits;
mod slip;
pub(crate) mod words;

#[doc(inline)]
pub use ast::Timeline;
pub use diagnostics::parse;
pub use editor::set_policy;
pub use grammar::{Code, Diagnostic, Parsed, Severity};
pub use words::{Edit, Span};

#[doc(hidden)]
pub use {
    ast::figure::{Caption, Drag, Figure, Note},
    editor::{Completion, WORDS_MAX, complete, format, set_time},
    grammar::{
        Habit, Mistake, NameKind, Problem, QUOTE_CHARS_MAX, Quote, has_timeline_line,
        parse_as_typed,
    },
    slip::Slip,
    words::{
        Piece, PieceKind, is_newline, parse_time, spell_name, spell_time, with_plain_line_ends,
    },
};
