//! The front page's list of lessons. web/loader/course/course-marks.ts marks how far the reader has come.

use crate::{
    content::{
        book::{Author, Book},
        lesson::Lesson,
        level, topic,
    },
    render::{
        check_sql,
        course::{LESSONS_ID, end, item_ids, level_ids, test_label},
        level_pages,
    },
};
use fencelab::{pick, say, wording::Lang};
use fencelab_lesson::review::DAYS_MAX;
use maud::{Html, html};

/// All lessons, and what else there is to do.
pub fn list(book: &Book, lang: Lang) -> Html {
    let end = end(book, lang);
    html! {
        ol.lessons id=(LESSONS_ID) data-course data-ours[book.author == Author::Project] data-end=(end.path) data-end-label=(end.label) {
            @for lesson in book.course() {
                li data-lesson=(lesson.id) data-items=(item_ids(lesson)) data-former-stars=(lesson.former_stars.join(" "))
                    data-beliefs=(topic::taught_in(lesson, book).join(" ")) data-levels=(level_ids(lesson, book, lang)) {
                    a href={ (lesson.id) "/" } { (lesson.title.in_lang(lang)) }
                    p.about { (lesson.description.in_lang(lang)) }
                    p.effort { (effort(lesson, book, lang)) }
                }
            }
        }
        p.due data-due=(DAYS_MAX) {
            a href="review/" { (pick!(lang, zh: "复习", en: "Review")) }
        }
        ul.places {
            @for test in book.self_tests() {
                (place(&format!("{}/", test.id), (&test_label(test, lang), test.description.in_lang(lang))))
            }
            @if !book.levels.is_empty() {
                (place("levels/", level_pages::about(lang)))
            }
            @if book.shelf.is_some() {
                (place(check_sql::PATH, check_sql::about(lang)))
                (place("lab/", (pick!(lang, zh: "演练场", en: "Lab"), pick!(lang,
                    zh: "写自己的时间线，或者改一条示例。",
                    en: "Write your own timeline, or change an example.",
                ))))
            }
        }
    }
}

fn place(path: &str, (title, about): (&str, &str)) -> Html {
    html! { li { a href=(path) { (title) } p { (about) } } }
}

/// How long a lesson takes, and what its largest task is.
fn effort(lesson: &Lesson, book: &Book, lang: Lang) -> String {
    let minutes = lesson.minutes;
    let time = (minutes > 0).then(|| say!(lang, zh: "{minutes}分钟", en: "{minutes} min"));
    let task = match level::shown_in(lesson, &book.levels, lang).next() {
        Some(filed) if filed.is_challenge() => {
            Some(pick!(lang, zh: "自己写SQL", en: "write the SQL"))
        }
        Some(_) => Some(pick!(lang, zh: "评审一个PR", en: "review a pull request")),
        None => {
            lesson.interview.as_ref().map(|_| pick!(lang, zh: "模拟面试", en: "mock interview"))
        }
    };
    time.into_iter().chain(task.map(str::to_owned)).collect::<Vec<_>>().join(" · ")
}
