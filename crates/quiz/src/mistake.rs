//! What is wrong with a block, and where.

use fencelab_lesson::Words;

/// A mistake or a warning.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Mistake {
    /// The line of the block, from 1.
    pub line: usize,
    /// What's wrong, and what to do.
    pub message: Words,
    /// What a check and a build make of it.
    pub kind: MistakeKind,
}

/// How a block is wrong.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MistakeKind {
    /// It doesn't follow the format, or is too large.
    Unreadable,
    /// A run contradicts an answer key, or what a figure expects.
    Refuted,
    /// A proof can't be tried as its author means it: it has a warning or too many orders, or is SQL that we refuse.
    Untried,
    /// A proof was tried, and doesn't show what it has to.
    Unproved,
}

impl MistakeKind {
    /// Whether readers can't be shown the block. The rules for proofs get stricter from release to release, so a question
    /// that only lacks a proof is still asked.
    #[must_use]
    pub fn stops_build(self) -> bool {
        match self {
            Self::Unreadable | Self::Refuted => true,
            Self::Untried | Self::Unproved => false,
        }
    }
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
