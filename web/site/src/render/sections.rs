//! The list of a lesson's sections. `web/styles/sections.css` puts it in the margin, or behind a button.

use crate::content::{lesson::Lesson, prose::Heading};
use fencelab::{pick, wording::Lang};
use maud::{Html, html};
use pulldown_cmark::HeadingLevel;

/// A lesson with fewer sections needs no list.
const SECTIONS_MIN: usize = 3;

const LIST_ID: &str = "fl-sections";

pub fn list(lesson: &Lesson, lang: Lang) -> Html {
    let headings = lesson.prose(lang).headings.iter();
    let sections: Vec<&Heading> = headings
        .filter(|heading| heading.level == HeadingLevel::H2)
        .filter(|heading| !answers_a_guess(heading, lesson, lang))
        .collect();
    if sections.len() < SECTIONS_MIN {
        return html! {};
    }

    let items = html! {
        @for section in sections {
            li data-covered[section.is_covered] { a href={ "#" (section.id) } { (section.text) } }
        }
    };
    nav(pick!(lang, zh: "本课目录", en: "Sections"), items)
}

/// Any list in that place.
pub fn nav(label: &str, items: Html) -> Html {
    html! {
        nav.sections aria-label=(label) {
            button type="button" popovertarget=(LIST_ID) { (label) }
            ol id=(LIST_ID) popover { (items) }
        }
    }
}

/// Whether the section is hidden until the reader has guessed, so that its heading may give the answer away.
fn answers_a_guess(heading: &Heading, lesson: &Lesson, lang: Lang) -> bool {
    let directives = lesson.prose(lang).directives();
    directives.filter(|directive| directive.name == "predict").any(|guess| {
        let end = lesson.end_of_cover(guess, lang);
        end.is_some_and(|end| (guess.line..end.line).contains(&heading.line))
    })
}
