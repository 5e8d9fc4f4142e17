//! Checks what `[figures.NAME.embed]` gives a figure on other sites.

use crate::{
    check::report::Report,
    content::{book::Book, spot},
};
use fencelab_diagram::controls::{NOTHING, slider_matters};
use fencelab_lesson::bilingual;

/// The statement and the store have to be in the timeline, and the slider has to change the outcome.
pub fn check(book: &Book, report: &mut Report) {
    for (_, lesson) in book.prose() {
        for (name, text) in &lesson.timelines {
            if !lesson.figures.get(name).is_some_and(|figure| figure.has_own_embed()) {
                continue;
            }
            let setup = match lesson.embedded_setup(name, text, book.langs[0]) {
                Ok(setup) => setup,
                Err(problem) => {
                    report.problems.push(problem);
                    continue;
                }
            };
            if setup.handle != Some(NOTHING) && !slider_matters(text, setup) {
                report.warning(
                    spot::of(&lesson.file, &format!("figures.{name}.embed")),
                    bilingual!(
                        zh: "怎么拖这个滑块，结果都不变：在handle里换一条语句",
                        en: "dragging this slider never changes the outcome: name another statement in `handle`",
                    ),
                );
            }
        }
    }
}
