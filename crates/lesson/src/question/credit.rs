//! What a question adds to a score. The page's script keeps the attempt (`web/loader/attempt/`), because a package has
//! to report its grade before any module has loaded. It gets each verdict from Rust, and hands these back for the screen.

use serde::Deserialize;
use std::collections::BTreeMap;

/// What a question adds to the score so far.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Deserialize)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum Credit {
    /// It has no answer, or isn't scored.
    #[default]
    Unanswered,
    /// No answer was right, and a later one may be.
    Missed,
    /// The first answer was wrong, and only that one counts.
    Lost,
    /// It has its point.
    Earned,
}

impl Credit {
    /// The credit of an answer where each one replaces the last, as in the course.
    #[must_use]
    pub fn of_latest(is_right: bool) -> Self {
        if is_right { Self::Earned } else { Self::Missed }
    }
}

/// The credits of the questions that are scored, by their ids.
pub type Credits = BTreeMap<String, Credit>;
