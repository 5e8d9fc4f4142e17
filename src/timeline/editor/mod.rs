//! The last stage: tools for editors. Parsing needs none of them.

mod complete;
mod format;
mod rewrite;

pub use complete::{Completion, WORDS_MAX, complete};
pub use format::format;
pub use rewrite::{set_policy, set_time};

pub(crate) use complete::complete_with_parser;
pub(crate) use rewrite::append_to_line;
