//! What comes of trying a proof, and why a claim is refused.

use crate::mistake::MistakeKind;
use fencelab_lesson::Words;

/// What all orders of a proof say.
#[derive(Clone)]
pub enum Verdict {
    /// An order goes wrong.
    Fails {
        /// What happens, and what it takes.
        harm: Words,
        /// A line for each step.
        order: Words,
    },
    /// No order goes wrong, although there was something to break. This says what is ruled out, and what is assumed.
    Holds(Words),
    /// No order goes wrong, but that proves nothing.
    Empty(Flaw),
}

/// What's wrong with one proof.
#[derive(Clone, Debug)]
pub struct Flaw {
    /// Where it is.
    pub spot: Spot,
    /// What's wrong, and what to do.
    pub message: Words,
    /// What a check and a build make of it.
    pub kind: MistakeKind,
    /// The other errors of a proof that can't be parsed.
    pub later: Vec<Flaw>,
}

/// A place in a proof.
#[derive(Clone, Debug)]
pub enum Spot {
    /// No line in particular.
    Whole,
    /// A line, from 1.
    Line(u32),
    /// The field of `lesson.toml` that sets one of its terms.
    Field(String),
}

/// Why a claim or its fix isn't proved.
#[derive(Clone, Debug)]
pub struct Refusal {
    /// What the author has to change.
    pub part: Part,
    /// Where and why.
    pub flaw: Flaw,
}

/// A part of [`ClaimProofs`](super::ClaimProofs).
#[derive(Clone, Copy, Debug)]
pub enum Part {
    /// The option that is marked as right.
    Key,
    /// The claim's proof.
    Claim,
    /// The proof with the fix.
    Fix,
    /// The proof without it.
    WithoutFix,
}

impl Flaw {
    /// A flaw of the kind [`MistakeKind::Unproved`].
    #[must_use]
    pub fn unproved(spot: Spot, message: Words) -> Self {
        Self { spot, message, kind: MistakeKind::Unproved, later: Vec::new() }
    }

    /// A flaw of the kind [`MistakeKind::Untried`].
    #[must_use]
    pub fn untried(spot: Spot, message: Words) -> Self {
        Self { kind: MistakeKind::Untried, ..Self::unproved(spot, message) }
    }

    pub(super) fn unreadable(spot: Spot, message: Words) -> Self {
        Self { kind: MistakeKind::Unreadable, ..Self::unproved(spot, message) }
    }

    pub(super) fn refuted(message: Words) -> Self {
        Self { kind: MistakeKind::Refuted, ..Self::unproved(Spot::Whole, message) }
    }

    /// This flaw and the later ones, one by one.
    pub fn into_all(mut self) -> impl Iterator<Item = Self> {
        let later = std::mem::take(&mut self.later);
        [self].into_iter().chain(later)
    }

    pub(super) fn of(self, part: Part) -> Refusal {
        Refusal { part, flaw: self }
    }
}
