//! What is wrong with a block, and where.

use fencelab_lesson::Words;

/// A mistake or a warning.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Mistake {
    /// The line of the block, from 1.
    pub line: usize,
    /// What's wrong, and what to do.
    pub message: Words,
    /// What `fencelab check` makes of it.
    pub kind: MistakeKind,
}

/// How a block is wrong.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MistakeKind {
    /// It doesn't follow the format, or is too large.
    Unreadable,
    /// A proof contradicts a key or a promise.
    Untrue,
    /// A proof decides nothing.
    Unproved,
}

impl Mistake {
    pub(crate) fn new(line: usize, message: Words) -> Self {
        Self { line, message, kind: MistakeKind::Unreadable }
    }

    pub(crate) fn untrue(line: usize, message: Words) -> Self {
        Self { line, message, kind: MistakeKind::Untrue }
    }

    pub(crate) fn unproved(line: usize, message: Words) -> Self {
        Self { line, message, kind: MistakeKind::Unproved }
    }
}
