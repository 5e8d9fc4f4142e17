//! What the checks have counted and found.

use crate::{content::book::Author, problem::Problem};

/// Number of things that were executed or compared, by kind.
#[derive(Default)]
pub struct Counts(Vec<(&'static str, usize)>);

impl Counts {
    pub fn add(&mut self, what: &'static str, number: usize) {
        match self.0.iter_mut().find(|(name, _)| *name == what) {
            Some((_, count)) => *count += number,
            None => self.0.push((what, number)),
        }
    }
}

/// The counts, and all problems.
#[derive(Default)]
pub struct Report {
    pub counts: Counts,
    pub problems: Vec<Problem>,
}

impl Report {
    /// Adds a problem: where it is, what's wrong, and what to do, in both languages.
    pub fn problem(&mut self, place: impl std::fmt::Display, en: &str, zh: &str) {
        self.problems.push(Problem::new(en, zh).at(place));
    }
}

pub fn finish(report: Report, author: Author) -> Result<String, Vec<Problem>> {
    let Report { counts, mut problems } = report;
    // This project has something of every kind: where nothing was found, the check is broken.
    for (what, _) in counts.0.iter().filter(|(_, number)| *number == 0) {
        if author == Author::Project {
            let en = format!("0 {what}: nothing was checked there");
            problems.push(Problem::new(en, format!("没有检查到任何{what}")));
        }
    }
    let told: Vec<_> = counts.0.iter().map(|(what, number)| format!("{number} {what}")).collect();
    if problems.is_empty() { Ok(told.join(", ")) } else { Err(problems) }
}
