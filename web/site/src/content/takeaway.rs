//! What a learner takes away from the course, as a card: `takeaway.toml`.

use fencelab_lesson::Words;
use serde::Deserialize;

/// The path of its page, below the root of a language.
pub const PATH: &str = "takeaway/";

/// The answer that the course teaches.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Takeaway {
    /// For a friend who sees only the card.
    pub subject: Words,
    pub title: Words,
    pub points: Vec<Words>,
}

impl Takeaway {
    /// All its texts.
    pub fn words(&self) -> impl Iterator<Item = &Words> {
        self.points.iter().chain([&self.subject, &self.title])
    }
}
