//! What the checks have counted and found.

use crate::problem::Problem;
use fencelab_lesson::{Words, bilingual};
use std::{
    collections::BTreeSet,
    fmt::{self, Display, Formatter},
    path::PathBuf,
};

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

impl Display for Counts {
    fn fmt(&self, out: &mut Formatter<'_>) -> fmt::Result {
        let told: Vec<_> = self.0.iter().map(|(what, number)| format!("{number} {what}")).collect();
        out.write_str(&told.join(", "))
    }
}

/// The counts, and all problems.
#[derive(Default)]
pub struct Report {
    pub(crate) counts: Counts,
    /// The errors and warnings, each with its place and what to do about it.
    pub problems: Vec<Problem>,
    /// A sentence about each key and fix that was proved, with its place.
    pub proved: Vec<Problem>,
    /// The problems keep the lessons from being read, so the checks that need all lessons haven't run.
    pub is_unreadable: bool,
    /// The files that were checked, with all links followed. Empty if the lessons can't be read.
    pub files: BTreeSet<PathBuf>,
}

impl Report {
    /// Adds a problem: where it is, what's wrong, and what to do, in both languages.
    pub(crate) fn problem(&mut self, place: impl Display, message: Words) {
        self.problems.push(Problem::new(message).at(place));
    }

    /// Adds a problem that stops only this project's lessons.
    pub(crate) fn warning(&mut self, place: impl Display, message: Words) {
        self.problems.push(Problem::warning(message).at(place));
    }

    /// Adds a problem that fails a check, but doesn't stop an author's build.
    pub(crate) fn unproved(&mut self, place: impl Display, message: Words) {
        self.problems.push(Problem::new(message).unproved_if(true).at(place));
    }

    /// Adds a problem of a file that several questions may use.
    pub(crate) fn once(&mut self, problem: Problem) {
        if !self.problems.contains(&problem) {
            self.problems.push(problem);
        }
    }

    /// Adds a problem of a question.
    pub(crate) fn question(
        &mut self,
        place: impl Display,
        found: fencelab_lesson::question::Problem,
    ) {
        let problem = Problem::from(found.message).warning_if(found.code.is_style());
        self.problems.push(problem.unproved_if(found.code.is_unproved()).at(place));
    }

    /// For this project's lessons, every warning is an error. And they have something of every kind: where nothing was
    /// found, the check is broken.
    pub(crate) fn be_strict(&mut self) {
        self.problems = self.problems.drain(..).map(|it| it.warning_if(false)).collect();
        for (what, _) in self.counts.0.iter().filter(|(_, number)| *number == 0) {
            self.problems.push(Problem::new(bilingual!(
                zh: "没有检查到任何{what}",
                en: "0 {what}: nothing was checked there",
            )));
        }
    }
}
