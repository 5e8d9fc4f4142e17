//! Stage 4: each answer's result, and from those, each student's grade.

pub mod choice;
pub mod exercise;
pub mod grade;
pub mod sql;

use crate::extract::Answers;
use choice::{Choice, Chooser};
use exercise::Exercise;
use fencelab::wording::Lang;
use grade::Grade;
use std::{
    collections::BTreeMap,
    num::NonZero,
    sync::{
        OnceLock,
        atomic::{AtomicUsize, Ordering},
    },
    thread,
};

/// Our own grades for a class, before any corrections.
pub struct Grades<'c> {
    pub answers: &'c Answers<'c>,
    /// For each of the class's submissions.
    pub choices: Vec<Choice<'c>>,
}

pub fn grades<'c>(answers: &'c Answers, exercise: &Exercise, lang: Lang) -> Grades<'c> {
    let candidates = answers.candidates.iter().chain(&answers.replaced).flatten();
    let snippets = candidates.filter_map(|candidate| candidate.reading.snippet());
    let by_code =
        in_parallel(snippets.map(|snippet| &*snippet.code), |code| exercise.grade(code, lang));

    let chooser = Chooser::new(&answers.candidates, &answers.extractor.flag, by_code, lang);
    let mut replaced = answers.replaced.iter();
    let mut choices = Vec::new();
    for (submission, own) in answers.class.submissions.iter().zip(&answers.candidates) {
        let mut choice = chooser.choose(submission, own);
        for (attempt, candidates) in submission.replaced.iter().zip(&mut replaced) {
            choice.replaced.extend(chooser.choose(attempt, candidates).scores(attempt));
        }
        choices.push(choice);
    }
    Grades { answers, choices }
}

/// Grades each different text once, on all cores.
fn in_parallel<'t>(
    texts: impl Iterator<Item = &'t str>,
    grade: impl Fn(&str) -> Grade + Sync,
) -> BTreeMap<&'t str, Grade> {
    let slots: BTreeMap<_, _> = texts.map(|text| (text, OnceLock::new())).collect();
    let queue = Vec::from_iter(&slots);
    let next = AtomicUsize::new(0);
    thread::scope(|scope| {
        for _ in 0..thread::available_parallelism().map_or(1, NonZero::get) {
            scope.spawn(|| {
                while let Some((text, slot)) = queue.get(next.fetch_add(1, Ordering::Relaxed)) {
                    slot.get_or_init(|| grade(text));
                }
            });
        }
    });
    slots.into_iter().filter_map(|(text, slot)| Some((text, slot.into_inner()?))).collect()
}
