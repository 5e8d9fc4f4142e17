//! Questions that others have replaced: `replaced_by` in `lesson.toml`. Readers who have answered one keep it.

use crate::{content::spot, problem::Problem};
use fencelab_lesson::{
    bilingual,
    question::{Claim, Kind, Quiz},
};
use std::{collections::BTreeMap, path::Path};

/// For each question of a lesson that has been replaced, the id of the one in its place.
pub struct Successors(pub BTreeMap<String, String>);

impl Successors {
    /// The ids of the questions that this one stands for: its own, and then back to the oldest.
    pub fn lineage<'a>(&'a self, id: &'a str) -> Vec<&'a str> {
        let mut ids = vec![id];
        let mut later = id;
        while let Some((earlier, _)) = self.0.iter().find(|(_, successor)| *successor == later)
            && !ids.contains(&earlier.as_str())
        {
            ids.push(earlier);
            later = earlier;
        }
        ids
    }

    /// Checks each `replaced_by` in this `lesson.toml`. A replaced claim gets its successor's fix, if both have the same
    /// listing.
    pub fn connect(
        &self,
        quizzes: &mut BTreeMap<String, Quiz>,
        file: &Path,
    ) -> Result<(), Problem> {
        for (earlier, later) in &self.0 {
            let is_shared = self.0.values().filter(|id| *id == later).count() > 1;
            let mut items = quizzes.values().flat_map(|quiz| &quiz.items);
            let successor = items.find(|item| item.id == *later && item.id != *earlier);
            let Some(successor) = successor.filter(|_| !is_shared) else {
                let problem = Problem::new(bilingual!(
                    zh: "replaced_by要写本课另一道题的id，而且一道题只能接替一道",
                    en: "`replaced_by` has to be the id of another question of this lesson, which replaces no other",
                ));
                return Err(problem.at(spot::of(file, &format!("{earlier}/replaced_by"))));
            };

            let Kind::Claim(Claim { code, colours, fix, .. }) = successor.kind.clone() else {
                continue;
            };
            let mut items = quizzes.values_mut().flat_map(|quiz| &mut quiz.items);
            if let Some(Kind::Claim(claim)) =
                items.find(|item| item.id == *earlier).map(|item| &mut item.kind)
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
}
