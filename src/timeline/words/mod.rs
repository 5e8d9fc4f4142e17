//! The first stage: from a text to lines of words. Nothing here knows what a line means.
//!
//! [`lex`] splits a text into pieces, and [`source_lines`] groups them. The other files answer questions about single
//! words: which keyword it spells, whether it's a name or a time, and what it could be a typo of.

mod duration;
mod edit;
mod keywords;
mod layout;
mod lexer;
mod line;
mod names;
mod plain;
mod slips;
mod span;
mod spelling;
mod typos;

pub use duration::{parse_time, spell_time};
pub use edit::Edit;
pub use lexer::{Piece, PieceKind, is_newline};
pub use names::spell_name;
pub use plain::with_plain_line_ends;
pub use span::{Span, Spanned};

pub(crate) use duration::{
    has_ambiguous_comma, is_like_a_unit, normalize_number, read_time, starts_with_minutes,
};
pub(crate) use edit::merge_edits;
pub(crate) use keywords::{
    ALLOW, CLAIMS, FIRST_WORDS, FROM_READ, GOALS, REMARKS, UNSUPPORTED, WATCHDOG, is_claim,
    is_like_a_keyword,
};
pub(crate) use layout::{LineLayout, format_line};
pub(crate) use lexer::{arrow_len, comment_text, is_wrong_arrow, lex, quoted_text};
pub(crate) use line::{DragMark, SourceLine, Word, source_lines};
pub(crate) use names::{as_number, is_label, is_name, is_ordinal, spell_names, unquoted};
pub(crate) use plain::{apply_respellings, plain_piece};
pub(crate) use slips::NameParts;
pub(crate) use spelling::{find_keyword, first_char, fold, is_invisible, spells};
pub(crate) use typos::closest_match;
