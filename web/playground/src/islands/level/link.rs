//! Links to a schedule.

use fencelab::explore::game::{Action, schedule_from_text, schedule_to_text};
use fencelab_lesson::level::Level;

const LINK: &str = "#order=";

/// The `#…` of a link to a schedule: `#order=4-1x21`. The count shows if its end was cut off.
pub fn to_link(schedule: &[Action]) -> String {
    format!("{LINK}{}-{}", schedule.len(), schedule_to_text(schedule))
}

/// Whether this `#…` is meant as such a link.
pub fn is_link(hash: &str) -> bool {
    hash.starts_with(LINK)
}

/// `None` if the link is damaged, or isn't possible in this level.
pub fn from_link(hash: &str, level: &Level) -> Option<Vec<Action>> {
    let schedule =
        schedule_from_text(hash.split_once('-')?.1).filter(|steps| to_link(steps) == hash)?;
    level.game(&level.versions[0])?.position(&schedule).map(|_| schedule)
}
