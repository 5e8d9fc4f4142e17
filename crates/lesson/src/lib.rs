//! What the generator and the pages both know about a lesson: its questions and levels, how answers are graded, and
//! what is stored about a reader. Each folder may use only those that come before it in docs/contributing/architecture.md.

pub mod judge;
pub mod level;
pub mod question;
pub mod record;
pub mod review;
pub mod sql;
mod text;
mod timeline;

pub use text::{
    ColouredLine, Colours, Formatted, Passage, Span, Words, code_spans, comment_start, phrases,
};
pub use timeline::{
    case::{WrongStep, step_events},
    denied::denied_writes,
    expect::{ClaimError, advice_on_moment, goes_wrong, holds},
    fact::{fact, handle},
    lines::{declaration, has_line, lines_changed, meanings},
    names::{has_name, rename},
    setting::has_tokens,
};
