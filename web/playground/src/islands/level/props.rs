//! Reads a level from a plain JavaScript object.

use super::data::{LevelData, LevelProps};
use crate::ui::props;
use fencelab_lesson::level::{Level, Version};
use std::rc::Rc;
use wasm_bindgen::{JsError, JsValue};

/// Reads [`LevelData`], and refuses a level that can't be played.
pub fn read(object: &JsValue) -> Result<LevelProps, JsError> {
    let data: LevelData = props::read(object)?;
    let level = &data.level;
    if level.versions.is_empty() || !level.versions.iter().all(|version| is_whole(level, version)) {
        return Err(JsError::new("the island was not given good data: level.versions"));
    }
    Ok(LevelProps { data: Rc::new(data) })
}

/// Whether a version has a game and a listing, and each line of its diffs has a sign.
fn is_whole(level: &Level, version: &Version) -> bool {
    let mut diff_lines = version.listings.iter().flat_map(|listing| listing.diff.lines());
    !version.listings.is_empty()
        && diff_lines.all(|line| line.starts_with(['+', '-', ' ']))
        && level.game(version).is_some()
}
