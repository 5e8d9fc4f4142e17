//! What a stage of the repairs returns.

use crate::timeline::{
    grammar::Problem,
    words::{Edit, Span},
};

/// A mistake whose meaning is clear.
pub(super) struct Repair {
    pub(super) problem: Problem,
    /// Where the mistake is shown.
    pub(super) span: Span,
    /// They fix it in all places, and are in text order. There are none if it takes a decision.
    pub(super) edits: Vec<Edit>,
}

impl Repair {
    /// Replaces the mistake itself.
    pub(super) fn replacing(problem: Problem, span: Span, text: String) -> Self {
        Self { problem, span, edits: vec![Edit { span, text }] }
    }
}
