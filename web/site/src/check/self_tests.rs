//! Checks that a self-test can keep its feedback for the end, and that the test which it follows is there.

use crate::{
    check::report::Report,
    content::{book::Book, lesson::Lesson, spot},
};
use fencelab_lesson::{bilingual, question::Question};
use std::collections::BTreeSet;

pub fn check(page: &Lesson, book: &Book, report: &mut Report) {
    if let Some(id) = &page.follows {
        follows(id, page, book, report);
    }
    if !page.is_self_test {
        return;
    }

    if page.is_front() || !book.self_tests().any(|test| std::ptr::eq(test, page)) {
        report.problem(
            spot::of(&page.file, "feedback"),
            bilingual!(
                zh: "自测要有自己的文件夹，和各课放在一起，例如self-test",
                en: "a self-test needs a folder of its own beside the lessons, such as `self-test`",
            ),
        );
    }
    let mut texts = book.langs.iter().map(|lang| page.prose(*lang));
    let is_empty = page.asked().next().is_none();
    if let Some(prose) = texts.find(|prose| is_empty || prose.shown("quiz").count() != 1) {
        report.problem(prose.place(1), bilingual!(
            zh: "自测的正文里要有且只有一个{{{{quiz 名字}}}}，题目都放在这一组里",
            en: "a self-test's prose shows exactly one `{{{{quiz NAME}}}}`, which has all its questions",
        ));
    }
    for item in page.items().filter(|item| item.choices().is_empty()) {
        report.problem(page.place_of(&item.id), bilingual!(
            zh: "动手题会边做边给反馈，不能放进自测：请改成选择题，或者移到某一课里",
            en: "an exercise gives feedback while you work, so a self-test can't have it: give it choices, or move it to a lesson",
        ));
    }
}

fn follows(id: &str, page: &Lesson, book: &Book, report: &mut Report) {
    let place = spot::of(&page.file, "follows");
    if !page.is_self_test {
        return report.problem(place, bilingual!(
            zh: "只有自测才能写follows：加上feedback = \"end\"，或者删掉这一行",
            en: "only a self-test follows another: add `feedback = \"end\"`, or take this line out",
        ));
    }
    let Some(first) = book.self_tests().find(|test| test.id == id && test.id != page.id) else {
        return report.problem(
            place,
            bilingual!(
                zh: "没有另一份叫“{id}”的自测：请写第一份自测的文件夹名",
                en: "there is no other self-test `{id}`: name the folder of the first one",
            ),
        );
    };

    let offered = first.asked().flat_map(Question::choices).flat_map(|choice| &choice.belief);
    let missing: BTreeSet<_> =
        offered.filter(|belief| !page.asked().any(|item| item.offers(belief))).collect();
    for belief in missing {
        report.warning(&place, bilingual!(
            zh: "{id}考了“{belief}”，这里却没有选项写它，结果就看不出它是否已经纠正",
            en: "{id} offers the belief `{belief}`, but no option here does, so the result can't say whether it has gone",
        ));
    }
}
