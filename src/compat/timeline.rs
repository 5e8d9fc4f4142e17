//! The old names that `timeline` re-exports.

use super::forward::functions;
use crate::{
    edit,
    run::Run,
    time::Ms,
    timeline::{
        grammar::{Parsed, QUOTE_CHARS_MAX},
        words::Edit,
    },
};

#[deprecated(note = "use `timeline::QUOTE_CHARS_MAX`")]
pub const ARG_CHARS_MAX: usize = QUOTE_CHARS_MAX;

functions! {
    delete(parsed: &Parsed, line: u32) -> Option<Edit> = edit::delete;
    duplicate(parsed: &Parsed, run: &Run, line: u32, after: Ms) -> Option<Edit> = edit::duplicate;
    insert(parsed: &Parsed, run: &Run, statement: &str, at: Ms) -> Edit = edit::insert;
}
