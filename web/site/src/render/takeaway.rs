//! The page after the last lesson. web/loader/course/takeaway.ts turns its card into a picture, with what the learner did.

use crate::{
    content::{
        book::Book,
        level::{self, Filed, LevelKind},
        takeaway::Takeaway,
    },
    render::{course, fingerprints},
};
use fencelab::{pick, wording::Lang};
use maud::{Html, html};
use serde_json::{Value, json};

/// The file with the challenge whose answer goes on the card.
pub const CHALLENGE_FILE: &str = "challenge.json";

/// The title and description of the page.
pub fn about(lang: Lang) -> (&'static str, &'static str) {
    match lang {
        Lang::Zh => ("带走这张卡", "整门课的答案，加上你自己写的SQL，可以存成图片。"),
        Lang::En => ("A card to keep", "The course's answer and your own SQL, as a picture."),
    }
}

/// The content of the page.
pub fn body(takeaway: &Takeaway, book: &Book, lang: Lang) -> Html {
    let all_levels: Vec<&str> = book.levels.iter().map(Filed::id).collect();
    html! {
        (course::bar(None, book, lang))
        h1 { (about(lang).0) }
        (fingerprints::of_book(book))
        div data-takeaway data-levels=(all_levels.join(" "))
            data-challenge=[first_challenge(book, lang).map(Filed::id)] data-src=(CHALLENGE_FILE) {
            figure.takeaway {
                p { (takeaway.subject.in_lang(lang)) }
                h2 { (takeaway.title.in_lang(lang)) }
                ol { @for point in &takeaway.points { li { (point.in_lang(lang)) } } }
            }
            div.ways {
                @if !book.notes.is_empty() {
                    a.go.quiet href="../field/" { (pick!(lang,
                        zh: "用到自己的系统里",
                        en: "Use it in your system")) }
                }
                @if !book.incidents.is_empty() {
                    a.go.quiet href="../incidents/" { (pick!(lang, zh: "看真实事故", en: "Read real incidents")) }
                }
                a.go.quiet href="../review/" { (pick!(lang, zh: "看看学得怎样", en: "See how you did")) }
                @if !book.levels.is_empty() {
                    a.go.quiet href="../levels/" { (pick!(lang, zh: "去闯关", en: "Play the levels")) }
                }
            }
        }
    }
}

/// The first that a lesson asks for.
fn first_challenge(book: &Book, lang: Lang) -> Option<&Filed> {
    let mut shown = book.course().flat_map(|lesson| level::shown_in(lesson, &book.levels, lang));
    shown.find(|filed| filed.is_challenge())
}

/// What it takes to check an answer to that challenge again.
pub fn challenge(book: &Book, lang: Lang) -> Value {
    match first_challenge(book, lang).map(|filed| &filed.kind) {
        Some(LevelKind::Challenge(challenge)) => json!(challenge.view(lang)),
        _ => Value::Null,
    }
}
