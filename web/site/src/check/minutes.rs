//! Checks that the stated minutes of this project's lessons follow from what is on their pages.

use crate::{
    check::report::Report,
    content::{book::Book, reading_time, spot},
};
use fencelab_lesson::bilingual;

/// A lesson states the estimate of its slower language, rounded.
pub fn check(book: &Book, report: &mut Report) {
    for lesson in book.course() {
        let slowest =
            book.langs.iter().map(|lang| reading_time::of_page(lesson, book, *lang)).max();
        let minutes = (slowest.unwrap_or(0) + 30) / 60;
        if usize::try_from(lesson.minutes) != Ok(minutes) {
            report.problem(
                spot::of(&lesson.file, "minutes"),
                bilingual!(
                    zh: "正文、图、题目和关卡加起来是{minutes}分钟：请照此填写",
                    en: "its prose, figures, questions and level come to {minutes} minutes: say so",
                ),
            );
        }
    }
}
