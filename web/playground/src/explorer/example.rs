//! An order of events that the explorer hands to a picture.

/// Another order of a text's events.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Example {
    /// The order, as a timeline.
    pub text: String,
    /// What's special about it.
    pub title: String,
}
