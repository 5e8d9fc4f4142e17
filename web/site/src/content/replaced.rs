//! Questions that others have replaced: `replaced_by` in `lesson.toml`. Readers who have answered one keep it.

use crate::{
    content::{lesson::Lesson, spot},
    problem::Problem,
};
use fencelab_lesson::{
    bilingual,
    question::{Claim, Kind},
};

/// The ids of the questions that this one stands for: its own, and then back to the oldest.
pub fn lineage<'a>(lesson: &'a Lesson, id: &'a str) -> Vec<&'a str> {
    let mut ids = vec![id];
    while let Some((earlier, _)) = lesson.successors.iter().find(|(earlier, later)| {
        ids.last() == Some(&later.as_str()) && !ids.contains(&earlier.as_str())
    }) {
        ids.push(earlier);
    }
    ids
}

/// Checks each `replaced_by`. A replaced claim gets its successor's fix, if both have the same listing.
pub fn connect(lesson: &mut Lesson) -> Result<(), Problem> {
    for (earlier, later) in lesson.successors.clone() {
        let is_shared = lesson.successors.values().filter(|id| **id == later).count() > 1;
        let successor = lesson.items().find(|item| item.id == later && item.id != earlier);
        let Some(successor) = successor.filter(|_| !is_shared) else {
            let problem = Problem::new(bilingual!(
                zh: "replaced_by要写本课另一道题的id，而且一道题只能接替一道",
                en: "`replaced_by` has to be the id of another question of this lesson, which replaces no other",
            ));
            return Err(problem.at(spot::of(&lesson.file, &format!("{earlier}/replaced_by"))));
        };

        let Kind::Claim(Claim { code, colours, fix, .. }) = successor.kind.clone() else {
            continue;
        };
        let replaced = lesson.items_mut().find(|item| item.id == earlier);
        if let Some(Kind::Claim(claim)) = replaced.map(|item| &mut item.kind)
            && claim.fix.is_none()
            && claim.code == code
            && !claim.is_true()
        {
            claim.fix = fix;
            claim.colours = colours;
        }
    }
    Ok(())
}
