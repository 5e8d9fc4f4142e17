//! Lists of pages.

use crate::{content::book::Book, render::lang::pick};
use fencelab::wording::Lang;
use maud::{Markup, html};

/// The title and description of a front page that only lists the lessons.
pub fn about(lang: Lang) -> (&'static str, &'static str) {
    match lang {
        Lang::Zh => ("课程", "动手改时间线，看锁和写入会怎样。"),
        Lang::En => ("Lessons", "Change the timelines, and see what becomes of locks and writes."),
    }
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
