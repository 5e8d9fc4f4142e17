//! Lists of pages, and links to the previous and next page.

use crate::{
    content::{
        book::Book,
        lesson::Lesson,
        level::{self, Filed},
    },
    render::{lang::pick, level_pages},
};
use fencelab::wording::Lang;
use fencelab_lesson::{DAYS_MAX, Item};
use maud::{Markup, html};

/// The title and description of a front page that only lists the lessons.
pub fn about(lang: Lang) -> (&'static str, &'static str) {
    match lang {
        Lang::Zh => ("课程", "动手改时间线，看锁和写入会怎样。"),
        Lang::En => ("Lessons", "Change the timelines, and see what becomes of locks and writes."),
    }
}

/// The id of the list of lessons. No heading gets one with a capital letter.
pub const LESSONS_ID: &str = "Lessons";

/// A button to the first lesson, for the front page.
pub fn start(book: &Book, lang: Lang) -> Markup {
    html! {
        @if let Some(first) = book.lessons.iter().find(|lesson| !lesson.is_front()) {
            p { a.go href={ (first.id) "/" } { (pick(lang, "从第一课开始 →", "Start with the first lesson →")) } }
        }
    }
}

/// All lessons, for the front page.
pub fn lessons(book: &Book, lang: Lang) -> Markup {
    html! {
        ol.lessons id=(LESSONS_ID) {
            @for lesson in book.lessons.iter().filter(|lesson| !lesson.is_front()) {
                li data-lesson=(lesson.id) data-items=(listed(lesson, |it| &it.id)) data-beliefs=(listed(lesson, |it| &it.misconception))
                    data-levels=(level::shown_in(lesson, &book.levels, lang).map(Filed::id).collect::<Vec<_>>().join(" ")) {
                    a href={ (lesson.id) "/" } { (lesson.title.in_lang(lang)) }
                    p { (lesson.description.in_lang(lang)) }
                }
            }
        }
        p.due data-due=(DAYS_MAX) {
            a href="review/" { (pick(lang, "复习", "Review")) }
        }
        @if !book.levels.is_empty() {
            @let (title, about) = level_pages::about(lang);
            p.to-lab { a.go href="levels/" { (title) } span { (about) } }
        }
        @if book.shelf.is_some() {
            p.to-lab {
                a.go href="lab/" { (pick(lang, "演练场", "Lab")) }
                span { (pick(lang, "写自己的时间线，或者改一条示例。", "Write your own timeline, or change an example.")) }
            }
        }
    }
}

/// A word for each of them, for the script that marks the reader's progress.
fn listed(lesson: &Lesson, word: fn(&Item) -> &str) -> String {
    lesson.asked().map(word).collect::<Vec<_>>().join(" ")
}

/// All systems: first those that were run. `to` is the path to their folder.
pub fn notes(book: &Book, to: &str, lang: Lang) -> Markup {
    html! {
        ul.systems {
            @for system in &book.systems {
                li { a href={ (to) (system.id) "/" } { (system.title.in_lang(lang)) } }
            }
        }
        p { (pick(lang, "下面这些只读过资料，没有跑过：", "These we've only read about, not run:")) }
        ul.notes {
            @for note in &book.notes {
                li { a href={ (to) (note.id) "/" } { (note.name.in_lang(lang)) } }
            }
        }
    }
}

/// All questions. `to` is the path to their folder.
pub fn questions(book: &Book, to: &str, lang: Lang) -> Markup {
    html! {
        ul.questions {
            @for question in &book.questions {
                li { a href={ (to) (question.id) "/" } { (question.title.in_lang(lang)) } }
            }
        }
    }
}

/// All incidents. `to` is the path to their folder.
pub fn incidents(book: &Book, to: &str, lang: Lang) -> Markup {
    html! {
        ul.incidents {
            @for incident in &book.incidents {
                li {
                    a href={ (to) (incident.id) "/" } { (incident.title.in_lang(lang)) }
                    p { (incident.description.in_lang(lang)) }
                }
            }
        }
    }
}

/// Links to the previous and the next page in a list. The last lesson leads to the review.
pub fn way_on(lesson: &Lesson, book: &Book, lang: Lang) -> Markup {
    let all = book.beside(lesson);
    let row: Vec<&Lesson> = all.iter().filter(|lesson| !lesson.is_front()).collect();
    let place = row.iter().position(|it| it.id == lesson.id).unwrap_or(0);
    let before = place.checked_sub(1).and_then(|place| row.get(place));
    let is_course = std::ptr::eq(all, book.lessons.as_slice());
    // Otherwise the solved level has the big button.
    let is_way_on = is_course && level::shown_in(lesson, &book.levels, lang).next().is_none();
    html! {
        nav.steps aria-label=(pick(lang, "前后各课", "Before and after")) {
            @if let Some(before) = before {
                a rel="prev" href={ "../" (before.id) "/" } { "← " (before.title.in_lang(lang)) }
            } @else {
                a href="../" { (pick(lang, "← 返回", "← Back")) }
            }
            @if let Some(next) = row.get(place + 1) {
                a.go[is_way_on] rel="next" href={ "../" (next.id) "/" } { (next.title.in_lang(lang)) " →" }
            } @else if is_course {
                a.go[is_way_on] rel="next" href="../review/" { (pick(lang, "看看学得怎样 →", "See how you did →")) }
            }
        }
    }
}
