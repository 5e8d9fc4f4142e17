//! The one rule for when a good ending proves nothing, because the text isn't what its author meant.

use super::{
    ast::{Misspelling, NoEffect},
    grammar::Parsed,
};

/// A slip in a text, which could be why nothing goes wrong.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Slip {
    /// A name that was probably meant to be another.
    Name(Misspelling),
    /// A goal about a row that nobody writes, as the text has it.
    Goal(String),
    /// A client that never acts, or a fault that the simulator ignores.
    NoEffect(NoEffect),
}

impl Slip {
    /// The first slip of a timeline, or of a program's statements.
    #[must_use]
    pub fn of(parsed: &Parsed) -> Option<Self> {
        let timeline = &parsed.timeline;
        if let Some(misspelling) = &timeline.misspelling {
            return Some(Self::Name(misspelling.clone()));
        }
        if let Some(goal) = timeline.unwritten_goals().next() {
            return Some(Self::Goal(goal.span.of(parsed.text()).to_owned()));
        }
        timeline.no_effect.first().cloned().map(Self::NoEffect)
    }
}
