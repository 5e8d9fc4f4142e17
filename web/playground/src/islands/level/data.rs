//! What a page tells a level.

use crate::ui::{
    onward::Onward,
    props::{IslandProps, language_tag},
};
use fencelab::wording::Lang;
use fencelab_lesson::{Colours, level::Level};
use serde::Deserialize;

/// A level, and where it's shown.
#[derive(Deserialize)]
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
    pub home: Option<String>,
    /// The `#…` of the address, which may have a schedule.
    pub hash: String,
    /// Whether to render static HTML: the review, without working controls.
    #[serde(skip)]
    pub still: bool,
}

/// The properties of a level.
pub type LevelProps = IslandProps<LevelData>;
