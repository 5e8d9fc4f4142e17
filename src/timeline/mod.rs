//! The timeline language: parses a text, reports diagnostics, and edits the text in place.
//!
//! Parsing never fails. It returns what it could understand and a list of diagnostics. A run
//! depends only on its text, so a drag in the diagram is an [`Edit`] of a few bytes of that text.
//! The [crate's first example](crate) shows a timeline, and [`ast`] has everything that one can say.
//!
//! A text flows through these folders, and each uses only those above it:
//!
//! | folder | what it does | start at |
//! |---|---|---|
//! | `words` | splits the text into pieces and lines, and knows how words are spelled | [`Piece`] |
//! | `ast` | defines what a timeline consists of | [`ast::Timeline`] |
//! | `grammar` | parses each line, or records the [`Problem`] that stopped it | [`parse_as_typed`] |
//! | `diagnostics` | works out what was meant, offers a repair, and words the message | [`parse`] |
//! | `editor` | completes, formats and rewrites a text | [`complete`], [`format()`] |

pub mod ast;
pub(crate) mod diagnostics;
pub(crate) mod editor;
pub(crate) mod grammar;
pub mod limits;
pub(crate) mod words;

pub use ast::figure::{Drag, Figure, Note};
pub use diagnostics::parse;
pub use editor::{Completion, WORDS_MAX, complete, format, set_policy, set_time};
pub use grammar::{
    Code, Diagnostic, Parsed, Problem, QUOTE_CHARS_MAX, Quote, Severity, parse_as_typed,
};
pub use words::{
    DecodeError, Edit, Piece, PieceKind, decode, is_newline, parse_time, spell_name, spell_time,
    with_plain_line_ends,
};

// Deprecated names. They forward to `edit`, which imports from the folders and never from this file.
pub use crate::compat::timeline::*;
