//! Records what the grammar looks for at the end of a line, since only that could go there.

use super::name_kind::NameKind;
use std::cell::RefCell;

/// Something that could go at the end of a line.
#[derive(PartialEq, Eq)]
pub(crate) enum Candidate {
    Word(String),
    /// Any name of this kind. The names are known only once the whole text is parsed.
    Names(NameKind),
}

/// The candidates at the end of one line, in the order in which the grammar looked for them.
pub(crate) struct CompletionRecorder {
    pub(super) line: u32,
    candidates: RefCell<Vec<Candidate>>,
}

impl CompletionRecorder {
    pub(crate) fn new(line: u32) -> Self {
        Self { line, candidates: RefCell::default() }
    }

    pub(super) fn record(&self, candidate: Candidate) {
        let mut candidates = self.candidates.borrow_mut();
        if !candidates.contains(&candidate) {
            candidates.push(candidate);
        }
    }

    pub(crate) fn into_candidates(self) -> Vec<Candidate> {
        self.candidates.into_inner()
    }
}
