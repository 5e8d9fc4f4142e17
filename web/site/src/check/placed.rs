//! Checks that the prose of a lesson shows each of its questions, and has the sections that they name.

use crate::{
    check::report::Report,
    content::{book::Book, files::name_of, lesson::Lesson, spot},
};
use fencelab::wording::Lang;
use fencelab_lesson::{Words, bilingual, question::Quiz};

/// The quiz for questions that aren't on the page: for reviews, and for attempts that began with them.
const SPARE_QUIZ: &str = "again";

/// Checks the prose in each language.
pub fn check(lesson: &Lesson, book: &Book, report: &mut Report) {
    for id in lesson.former_predictions.iter().filter(|id| !lesson.predictions.contains_key(*id)) {
        report.problem(
            spot::of(&lesson.file, "former_predictions"),
            bilingual!(
                zh: "没有叫“{id}”的预测题：改名字，或者删掉",
                en: "there is no prediction `{id}`: correct the name, or remove it",
            ),
        );
    }
    for point in lesson.interview.iter().flat_map(|interview| &interview.points) {
        let id = &point.misconception;
        if !book.lessons.iter().flat_map(Lesson::items).any(|item| item.misconception == *id) {
            report.warning(
                spot::of(&lesson.file, &point.id),
                bilingual!(
                    zh: "没有哪道题的misconception或id是“{id}”，复习时问不到这个要点：写一个已有的",
                    en: "no question has the misconception or the id `{id}`, so the review can't ask about this point: name one that has",
                ),
            );
        }
    }
    for lang in book.langs.iter().copied() {
        let prose = lesson.prose(lang);
        covers(lesson, lang, report);
        // A question that names its misconception is asked in reviews, in place of another one.
        let is_for_reviews = |quiz: &Quiz| {
            !book.beliefs.is_empty() || quiz.items.iter().all(|it| it.misconception != it.id)
        };
        let is_spare = |quiz: &Quiz| quiz.id == SPARE_QUIZ || is_for_reviews(quiz);
        let quizzes = lesson.quizzes.values().filter(|quiz| !is_spare(quiz));
        let quizzes = quizzes.map(|quiz| ("quiz", &quiz.id));
        let predictions =
            lesson.predictions.keys().filter(|id| !lesson.former_predictions.contains(id));
        let predictions = predictions.map(|id| ("predict", id));
        for (kind, id) in quizzes.chain(predictions) {
            if !prose.shown(kind).any(|it| it == id) {
                let name = name_of(&prose.file);
                let asked = format!("{{{{{kind} {id}}}}}");
                let Words { zh, en } = if kind == "quiz" {
                    bilingual!(
                        zh: "已经有学生在答，就移到叫{SPARE_QUIZ}的quiz里",
                        en: "If students have begun with it, move it to the quiz `{SPARE_QUIZ}`",
                    )
                } else {
                    bilingual!(
                        zh: "别的网站嵌入了它，就写到former_predictions里",
                        en: "If other sites embed it, name it in `former_predictions`",
                    )
                };
                report.warning(
                    spot::of(&lesson.file, id),
                    bilingual!(
                        zh: "这道题会发布，但不在这一课的页面上：在{name}里单独写一行{asked}。不想发布，就从lesson.toml里删掉。{zh}",
                        en: "this question is published, but isn't on the lesson's page: write {asked} in {name}, on a line of its own. To hold it back, take it out of lesson.toml. {en}",
                    ),
                );
            }
        }
    }
}

/// Checks that the cover of each guess can end where its author says.
fn covers(lesson: &Lesson, lang: Lang, report: &mut Report) {
    let prose = lesson.prose(lang);
    for guess in prose.directives().filter(|directive| directive.name == "predict") {
        let Some(name) = lesson.covers_until.get(&guess.argument) else { continue };
        if prose.is_covered(guess.line) {
            report.problem(
                prose.place(guess.line),
                bilingual!(
                    zh: "折叠的小节里，预测题不能遮住别的小节：删掉它的covers_until",
                    en: "a guess in a covered section can't cover other sections: take out its `covers_until`",
                ),
            );
        } else if lesson.end_of_cover(guess, lang).is_none() {
            report.problem(
                prose.place(guess.line),
                bilingual!(
                    zh: "这道预测题和下一条指令之间，没有covers_until指定的小节：在那里的一个“##”标题末尾写上{{#{name}}}",
                    en: "`covers_until` names no section between this guess and the next directive: end a `##` heading there with {{#{name}}}",
                ),
            );
        }
    }
}
