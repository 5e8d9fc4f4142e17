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
    /// A key, a promise or an expectation isn't proved.
    Unproved,
}

impl Mistake {
    pub(crate) fn new(line: usize, message: Words) -> Self {
        Self { line, message, kind: MistakeKind::Unreadable }
    }
}

/// Lets `?` pass on one mistake where a function may find several.
impl From<Mistake> for Vec<Mistake> {
    fn from(mistake: Mistake) -> Self {
        vec![mistake]
    }
}
