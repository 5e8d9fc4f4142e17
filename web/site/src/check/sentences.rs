//! Executes what figures say about their outcomes, in each state that a reader can bring them into.

use crate::{
    check::report::Report,
    content::{
        book::Book,
        figure::{Figure, complete},
        spot,
    },
    problem::Problem,
};
use fencelab::{Headline, Run, timeline::parse};
use fencelab_diagram::controls::{Setup, has_only_named_controls, sweep};
use fencelab_lesson::{bilingual, holds};
use std::collections::BTreeMap;

/// Checks each figure that has `[figures.NAME.outcomes]`.
pub fn check(book: &Book, report: &mut Report) {
    field_notes(book, report);
    for (_, lesson) in book.prose() {
        for (name, text) in &lesson.timelines {
            let figure = lesson.figure(name);
            // A setup that fails is reported when the figure's page is made.
            if !figure.outcomes.is_empty()
                && let Ok(setup) = lesson.setup(name, text, book.langs[0])
            {
                report.counts.add("sentences of figures", figure.outcomes.len());
                let place = spot::of(&lesson.file, &format!("figures.{name}.outcomes"));
                for problem in problems(&figure, text, setup) {
                    // The sentences may have been written for controls that another release picked, and still have to build.
                    let chosen = figure.setup(text, &lesson.timelines, book.langs[0]);
                    let is_excused =
                        chosen.is_ok_and(|chosen| !has_only_named_controls(text, &chosen));
                    // A line without an effect has taken away the good endings that an earlier release showed.
                    let is_unproved = !is_excused && !parse(text).timeline.no_effect.is_empty();
                    let problem = problem.warning_if(is_excused).unproved_if(is_unproved);
                    report.problems.push(problem.at(&place));
                }
            }
        }
    }
}

/// These are warnings, since an author's note that built with an earlier release still has to.
fn field_notes(book: &Book, report: &mut Report) {
    for note in book.notes.iter().filter(|note| !note.figure.outcomes.is_empty()) {
        if let Some(text) = &note.timeline_text
            && let Ok(setup) = note.setup(text, book.langs[0])
        {
            report.counts.add("sentences of figures", note.figure.outcomes.len());
            for problem in problems(&note.figure, text, complete(text, setup)) {
                report
                    .problems
                    .push(problem.warning_if(true).at(format!("field/{}.toml", note.id)));
            }
        }
    }
}

/// The first problem of each outcome that a reader can reach, and one for each sentence that is never shown.
fn problems(figure: &Figure, text: &str, setup: Setup) -> Vec<Problem> {
    let mut reached: BTreeMap<&str, Option<Problem>> = BTreeMap::new();
    sweep(text, setup, |text: &str, run: &Run| {
        let outcome = Headline::of(&parse(text), run).as_text();
        let problem = reached.entry(outcome).or_default();
        if problem.is_none() {
            *problem = untrue(figure, outcome, text);
        }
        // A result would end the sweep, and hide the other outcomes.
        None::<()>
    });
    let names = Vec::from_iter(reached.keys().copied()).join(", ");
    let unused = figure.outcomes.keys().filter(|word| !reached.contains_key(word.as_str()));
    let unused = Vec::from_iter(unused.map(|unused| {
        Problem::new(bilingual!(
            zh: "这张图不会出现结果“{unused}”。可能出现的是：{names}",
            en: "the figure never has the outcome `{unused}`. It can have: {names}",
        ))
    }));
    reached.into_values().flatten().chain(unused).collect()
}

/// What's wrong with the figure's sentence for this state of its text.
fn untrue(figure: &Figure, outcome: &str, text: &str) -> Option<Problem> {
    let Some(sentence) = figure.outcomes.get(outcome) else {
        return Some(Problem::new(bilingual!(
            zh: "给结果“{outcome}”也写一句话。读者可以把图改成这样：\n{text}",
            en: "add a sentence for the outcome `{outcome}`. A reader can get here:\n{text}",
        )));
    };
    let is_true = !sentence.claim.trim().is_empty() && holds(text, &sentence.claim) == Ok(true);
    (!is_true).then(|| {
        Problem::new(bilingual!(
            zh: "“{outcome}”的claim要写成expect行，而且在这里也要成立：\n{text}",
            en: "`{outcome}` needs a `claim` of `expect` lines that is true here, too:\n{text}",
        ))
    })
}
