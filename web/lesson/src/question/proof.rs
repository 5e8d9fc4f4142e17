//! What decides whether a claim, or the promise of its fix, is true.

use crate::text::Words;
use fencelab::wording::Lang;
use serde::{Deserialize, Serialize};

/// A text that the build tries in every order.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Proof {
    /// The file, as the author named it.
    pub file: String,
    /// A timeline, a program or an SQL script.
    pub text: String,
    /// Whether it's an SQL script.
    pub is_sql: bool,
    /// The harm that the claim denies. Without one, the text's goals or the script's verdict decide.
    pub property: Option<String>,
    /// Whether no pause outlasts a lease.
    pub short_pauses: bool,
    /// One of these may happen, once.
    pub faults: Vec<String>,
}

/// An order of a proof, where the author has named no figure.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct ProofPicture<Text = Words> {
    /// The order, as a timeline.
    pub timeline: Text,
    /// Whether it's shown even after an option whose belief has a figure.
    pub comes_first: bool,
}

impl ProofPicture {
    /// The picture of this timeline.
    #[must_use]
    pub fn new(timeline: String) -> Self {
        Self { timeline: timeline.into(), comes_first: false }
    }

    pub(super) fn in_lang(&self, lang: Lang) -> ProofPicture<String> {
        ProofPicture { timeline: self.timeline.to_lang(lang), comes_first: self.comes_first }
    }
}
