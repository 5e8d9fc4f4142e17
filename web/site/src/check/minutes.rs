//! Checks that the stated minutes of this project's lessons follow from what is on their pages.

use crate::{
    check::report::Report,
    content::{
        book::Book,
        directive::{Shown, resolve},
        lesson::Lesson,
        prose::plain,
        spot,
    },
};
use fencelab::wording::Lang;
use fencelab_lesson::words;

const WORDS_A_MINUTE: usize = 200;
const CHINESE_CHARACTERS_A_MINUTE: usize = 350;

/// What each part takes, in seconds.
const FIGURE: usize = 60;
const COVERED_FIGURE: usize = 30;
const GUESS: usize = 75;
const QUESTION: usize = 60;
const STATEMENT: usize = 45;
const LEVEL: usize = 240;
const CHALLENGE: usize = 300;
const INTERVIEW: usize = 180;

/// A lesson states the estimate of its slower language, rounded.
pub fn check(book: &Book, report: &mut Report) {
    for lesson in book.course() {
        let slowest = book.langs.iter().map(|lang| seconds(lesson, book, *lang)).max();
        let minutes = (slowest.unwrap_or(0) + 30) / 60;
        if usize::try_from(lesson.minutes) != Ok(minutes) {
            report.problem(
                spot::of(&lesson.file, "minutes"),
                words!(
                    zh: "正文、图、题目和关卡加起来是{minutes}分钟：请照此填写",
                    en: "its prose, figures, questions and level come to {minutes} minutes: say so",
                ),
            );
        }
    }
}

/// Covered prose counts, too.
fn seconds(lesson: &Lesson, book: &Book, lang: Lang) -> usize {
    let prose = lesson.prose(lang);
    let text: String = prose.blocks.iter().map(|block| plain(block.events())).collect();
    let reading = match lang {
        Lang::Zh => {
            let characters = text.chars().filter(|letter| !letter.is_ascii()).count();
            characters * 60 / CHINESE_CHARACTERS_A_MINUTE
        }
        Lang::En => text.split_whitespace().count() * 60 / WORDS_A_MINUTE,
    };
    let doing = prose.directives().map(|directive| match resolve(directive, lesson, book) {
        Ok(Shown::Timeline { .. }) if prose.is_covered(directive.line) => COVERED_FIGURE,
        Ok(Shown::Timeline { .. } | Shown::Connections(_)) => FIGURE,
        Ok(Shown::Prediction(_)) => GUESS,
        Ok(Shown::Quiz(quiz)) => quiz.items.len() * QUESTION,
        Ok(Shown::Sql(_)) => STATEMENT,
        Ok(Shown::Level(filed)) if filed.is_challenge() => CHALLENGE,
        Ok(Shown::Level(_)) => LEVEL,
        Ok(Shown::Interview(_)) => INTERVIEW,
        _ => 0,
    });
    reading + doing.sum::<usize>()
}
