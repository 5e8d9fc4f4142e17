//! Lists of pages.

use crate::content::{book::Book, groups::Group, lesson::Lesson};
use fencelab::wording::Lang;
use maud::{Html, html};

/// The title and description of a front page that only lists the lessons.
pub fn about(lang: Lang) -> (&'static str, &'static str) {
    match lang {
        Lang::Zh => ("课程", "动手改时间线，看锁和写入会怎样。"),
        Lang::En => ("Lessons", "Change the timelines, and see what becomes of locks and writes."),
    }
}

/// All questions. `to` is the path to their folder, and empty on the list's own page.
pub fn questions(book: &Book, to: &str, lang: Lang) -> Html {
    html! {
        @for (heading, questions) in grouped(&book.groups.questions, &book.questions, to.is_empty(), lang) {
            (heading)
            ul.questions {
                @for question in questions {
                    li { a href={ (to) (question.id) "/" } { (question.title.in_lang(lang)) } }
                }
            }
        }
    }
}

/// All incidents. `to` is the path to their folder, and empty on the list's own page.
pub fn incidents(book: &Book, to: &str, lang: Lang) -> Html {
    html! {
        @for (heading, incidents) in grouped(&book.groups.incidents, &book.incidents, to.is_empty(), lang) {
            (heading)
            ul.incidents {
                @for incident in incidents {
                    li {
                        a href={ (to) (incident.id) "/" } { (incident.title.in_lang(lang)) }
                        p { (incident.description.in_lang(lang)) }
                    }
                }
            }
        }
    }
}

/// Each group's heading and pages. On another page, a list is already below a second-level heading.
fn grouped<'a>(
    groups: &[Group],
    pages: &'a [Lesson],
    is_own_page: bool,
    lang: Lang,
) -> Vec<(Html, Vec<&'a Lesson>)> {
    if groups.is_empty() {
        return vec![(html! {}, pages.iter().collect())];
    }
    let lists = groups.iter().map(|group| {
        let title = group.title.in_lang(lang);
        (html! { @if is_own_page { h2 { (title) } } @else { h3 { (title) } } }, group.pages(pages))
    });
    lists.collect()
}
