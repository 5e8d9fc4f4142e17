//! What "Undo" goes back to.

use fencelab::time::Ms;
use std::rc::Rc;

/// A text, and how far time has gone in it.
#[derive(Clone, PartialEq, Debug)]
pub struct Version {
    pub text: Rc<str>,
    /// The time that the last tap has led to. No line says so if the reader has only waited.
    pub waited_until: Ms,
}

impl Version {
    /// A text in which time has gone as far as its last step.
    pub fn of(text: &str) -> Self {
        Self { text: text.into(), waited_until: Ms::ZERO }
    }
}
