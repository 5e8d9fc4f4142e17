//! What a page tells a level.

use crate::ui::{
    onward::Onward,
    props::{IslandProps, language_tag},
};
use fencelab::wording::Lang;
use fencelab_lesson::{Colours, level::Level};
use serde::{Deserialize, Serialize};

/// A level, and where it's shown.
#[derive(Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct LevelData {
    /// The language.
    #[serde(deserialize_with = "language_tag")]
    pub lang: Lang,
    /// The lesson whose score it counts for.
    pub lesson: String,
    /// The level.
    pub level: Level,
    /// The topic that a wrong answer makes due for review.
    pub misconception: Option<String>,
    /// The colours of its listings.
    pub colours: Colours,
    /// Where a solved level leads.
    pub onward: Onward,
    /// Where it leads once a long pause has broken the right code.
    pub after_pause: Onward,
    /// Whether this project's tests run its Python code.
    #[serde(default)]
    pub is_run: bool,
    /// The address of the site's pages in this language. A package may not know it.
    #[serde(skip_serializing)]
    pub home: Option<String>,
    /// The `#…` of the address, which may have a schedule.
    #[serde(skip_serializing)]
    pub hash: String,
    /// Whether to render static HTML: the review, without working controls.
    #[serde(skip)]
    pub still: bool,
}

#[cfg(feature = "csr")]
impl LevelData {
    /// Whether each version has a game and a listing, and each line of its diffs has a sign.
    pub(crate) fn can_be_played(&self) -> bool {
        let is_whole = |version: &fencelab_lesson::level::Version| {
            let mut diff_lines = version.listings.iter().flat_map(|listing| listing.diff.lines());
            !version.listings.is_empty()
                && diff_lines.all(|line| line.starts_with(['+', '-', ' ']))
                && self.level.game(version).is_some()
        };
        !self.level.versions.is_empty() && self.level.versions.iter().all(is_whole)
    }
}

/// The properties of a level.
pub type LevelProps = IslandProps<LevelData>;
