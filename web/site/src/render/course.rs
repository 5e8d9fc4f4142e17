//! The lessons as a course: their numbers, their progress bar, and the way from each to the next.
//!
//! web/loader/course/course-marks.ts marks how far the reader has come.

use crate::content::{
    book::{Author, Book},
    lesson::Lesson,
    level::{self, Filed},
    takeaway,
};
use fencelab::{pick, say, wording::Lang};
use maud::{Html, html};

/// The id of the list of lessons. No heading gets one with a capital letter.
pub const LESSONS_ID: &str = "Lessons";

/// Where a lesson stands in the course.
#[derive(Clone, Copy)]
pub struct Position {
    /// From 1.
    pub number: usize,
    pub count: usize,
}

/// `None` for other pages, and for an only lesson.
pub fn position(lesson: &Lesson, book: &Book) -> Option<Position> {
    let number = 1 + book.course().position(|other| std::ptr::eq(other, lesson))?;
    let count = book.course().count();
    (count > 1).then_some(Position { number, count })
}

/// Buttons to the first lesson and to the self-test, for the front page.
pub fn start(book: &Book, lang: Lang) -> Html {
    html! {
        p.start {
            @if let Some(first) = book.course().next() {
                a.go data-continue href={ (first.id) "/" } { (pick!(lang, zh: "从第1课开始 →", en: "Start with lesson 1 →")) }
            }
            @if let Some(test) = book.opening_test() {
                a.go.quiet href={ (test.id) "/" } { (test_label(test, lang)) }
            }
        }
    }
}

pub fn test_label(test: &Lesson, lang: Lang) -> String {
    let title = test.title.in_lang(lang);
    say!(lang, zh: "自测：{title}", en: "Quiz: {title}")
}

/// The ids of a lesson's questions. After a slash come those that a question has replaced, whose answers count for it.
pub fn item_ids(lesson: &Lesson) -> String {
    let ids = lesson.asked().map(|item| lesson.successors.lineage(&item.id).join("/"));
    ids.collect::<Vec<_>>().join(" ")
}

pub fn level_ids(lesson: &Lesson, book: &Book, lang: Lang) -> String {
    level::shown_in(lesson, &book.levels, lang).map(Filed::id).collect::<Vec<_>>().join(" ")
}

/// A piece for each lesson. It only repeats what the header and the list say, so screen readers skip it.
pub fn bar(current: Option<&Lesson>, book: &Book, lang: Lang) -> Html {
    html! {
        div.course-bar data-course data-ours[book.author == Author::Project] aria-hidden="true" {
            @for lesson in book.course() {
                span data-lesson=(lesson.id) data-current[current.is_some_and(|current| current.id == lesson.id)]
                    data-items=(item_ids(lesson)) data-levels=(level_ids(lesson, book, lang)) {}
            }
        }
    }
}

/// Where the reader goes next.
pub struct NextLink {
    /// Below the root of a language.
    pub path: String,
    pub label: String,
}

/// What comes after the last lesson.
pub fn end(book: &Book, lang: Lang) -> NextLink {
    let (path, label) = match book.takeaway {
        Some(_) => (takeaway::PATH, pick!(lang, zh: "领取你的卡片 →", en: "Get your card →")),
        None => ("review/", pick!(lang, zh: "看看学得怎样 →", en: "See how you did →")),
    };
    NextLink { path: path.to_owned(), label: label.to_owned() }
}

/// What comes after the first lesson that is wanted. `None` if none is.
pub fn after(is_wanted: impl Fn(&Lesson) -> bool, book: &Book, lang: Lang) -> Option<NextLink> {
    let place = 1 + book.course().position(is_wanted)?;
    let Some(next) = book.course().nth(place) else { return Some(end(book, lang)) };
    let (number, title) = (place + 1, next.title.in_lang(lang));
    let label = say!(lang, zh: "第{number}课：{title} →", en: "Lesson {number}: {title} →");
    Some(NextLink { path: format!("{}/", next.id), label })
}

/// Links to the previous and the next page in a list.
pub fn way_on(lesson: &Lesson, book: &Book, lang: Lang) -> Html {
    let row: Vec<&Lesson> = book
        .beside(lesson)
        .iter()
        .filter(|other| !other.is_front() && !other.is_self_test)
        .collect();
    let Some(place) = row.iter().position(|other| other.id == lesson.id) else {
        return after_test(lesson, book, lang);
    };
    let before = place.checked_sub(1).and_then(|place| row.get(place));
    let in_course = after(|other| std::ptr::eq(other, lesson), book, lang);
    let test = book.closing_test().filter(|_| in_course.is_some() && place + 1 == row.len());
    // Such a level has the big button, once it's solved.
    let ends_with_level = lesson.prose(lang).closing_level().is_some();
    html! {
        nav.steps aria-label=(pick!(lang, zh: "前后各课", en: "Before and after")) {
            @if let Some(before) = before {
                a rel="prev" href={ "../" (before.id) "/" } { "← " (before.title.in_lang(lang)) }
            } @else {
                a href="../" { (pick!(lang, zh: "← 返回", en: "← Back")) }
            }
            @if let Some(NextLink { path, label }) = in_course {
                a.go.quiet[ends_with_level || test.is_some()] rel="next" href={ "../" (path) } { (label) }
            } @else if let Some(next) = row.get(place + 1) {
                a rel="next" href={ "../" (next.id) "/" } { (next.title.in_lang(lang)) " →" }
            }
            @if let Some(test) = test { a.go.closing-test href={ "../" (test.id) "/" } { (test_label(test, lang)) " →" } }
        }
    }
}

/// The test that closes the course leads on to the course's end.
fn after_test(test: &Lesson, book: &Book, lang: Lang) -> Html {
    let NextLink { path, label } = end(book, lang);
    html! { @if test.follows.is_some() { p.after-test { a.go.quiet href={ "../" (path) } { (label) } } } }
}
