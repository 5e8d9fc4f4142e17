//! Gives a page the fingerprints of the lessons whose answers it reads (web/loader/page/changed-lessons.ts).

use crate::content::{book::Book, fingerprint, lesson::Lesson};
use maud::{Html, html};
use serde_json::json;
use std::collections::BTreeMap;

/// For a page such as the review, which reads the answers in all lessons.
pub fn of_book(book: &Book) -> Html {
    list(book.prose().map(|(_, page)| page), book)
}

/// For a lesson's own page, its embeds and its packages. A self-test also reads the one that it follows.
pub fn of_lesson(lesson: &Lesson, book: &Book) -> Html {
    let followed = book.self_tests().filter(|test| lesson.follows.as_ref() == Some(&test.id));
    // A reader may have cards of theirs under this lesson's ids. Those have to move before this page reads them.
    let namesakes = book.prose().map(|(_, page)| page).filter(|page| page.has_lost_id_to(lesson));
    list(followed.chain(namesakes).chain([lesson]), book)
}

fn list<'a>(lessons: impl Iterator<Item = &'a Lesson>, book: &Book) -> Html {
    let mut all: BTreeMap<_, _> =
        lessons.map(|lesson| (&lesson.id, fingerprint::of_lesson(lesson, &book.langs))).collect();
    all.retain(|_, questions| !questions.is_empty());
    html! { @if !all.is_empty() { div hidden data-fingerprints=(json!(all)) {} } }
}
