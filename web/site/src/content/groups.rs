//! Reads `lessons/groups.toml`, which sorts this project's questions and incidents under headings.

use crate::{content::lesson::Lesson, problem::Problem};
use fencelab_lesson::{Words, bilingual};
use serde::Deserialize;

/// Other authors have no groups, and get plain lists.
#[derive(Default, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Groups {
    pub questions: Vec<Group>,
    pub incidents: Vec<Group>,
}

#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Group {
    pub title: Words,
    /// The ids of its pages, in the order of the list.
    pages: Vec<String>,
}

impl Group {
    pub fn pages<'a>(&self, all: &'a [Lesson]) -> Vec<&'a Lesson> {
        self.pages.iter().filter_map(|id| all.iter().find(|page| page.id == *id)).collect()
    }
}

/// Checks that each page is in exactly one group, so that no list loses it.
pub fn check(groups: &[Group], pages: &[Lesson]) -> Result<(), Problem> {
    let listed = groups.iter().flat_map(|group| &group.pages);
    let existing = pages.iter().map(|page| &page.id);
    for id in listed.clone().chain(existing.clone()) {
        let count = listed.clone().filter(|other| *other == id).count();
        if count != 1 || !existing.clone().any(|other| other == id) {
            let problem = Problem::new(bilingual!(
                zh: "“{id}”必须是已有的页面，而且只属于一个分组",
                en: "`{id}` has to be a page, and in exactly one group",
            ));
            return Err(problem.at("groups.toml"));
        }
    }
    Ok(())
}
