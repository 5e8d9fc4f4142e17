//! Reads a page of Markdown. [`Block::read`] says what a code block is, for `fencelab check`, both Markdown plugins,
//! `startCodeBlocks` and the elements.

mod attributes;
mod block;
mod code_block;
mod figure;
mod kind;
mod layout;

pub use crate::markdown::fence::{Fence, Word, is_closed};
pub use block::Block;
pub use code_block::CodeBlock;
pub use kind::{BlockKind, QUIZ, TIMELINE};
pub use layout::{code_blocks, stray_fences, stray_solutions, too_many_blocks};
