//! The texts of a question, as its check sees them.

use crate::text::Words;

/// Each text that is there needs all languages of the site.
#[derive(Default)]
pub struct Texts<'a> {
    pub needed: Vec<&'a Words>,
    /// Needed, and each has to stand by itself.
    pub options: Vec<&'a Words>,
    /// Leaving one out is bad style.
    pub reasons: Vec<&'a Words>,
    pub optional: Vec<&'a Words>,
}
