//! Pages for frames in other sites: one figure, question or quiz each, and one for a timeline from a link.

use crate::{
    content::{book::Book, embed::Embed, lesson::Lesson, level::Filed},
    problem::Problem,
    render::{connections, fingerprints, island, island_data, package::Attempts, steps},
};
use fencelab::{pick, wording::Lang};
use fencelab_diagram::controls::Setup;
use fencelab_playground::FigureProps;
use maud::{Html, html};

/// The figure or question of a lesson that has this name. `path` is that of the lesson, below the root of the language.
///
/// # Errors
/// When a timeline lacks what its author chose, or the part can't be drawn.
pub fn part(
    lesson: &Lesson,
    path: &str,
    name: &str,
    embed: &Embed<'_>,
    book: &Book,
    lang: Lang,
) -> Result<Html, Problem> {
    // What a class takes from a lesson has a name like `02-timeline/seed`, so its page is one folder deeper.
    let root = "../".repeat(3 + name.matches('/').count());
    let folder = format!("{root}{path}");
    let part = match embed {
        Embed::Figure => {
            let text = lesson.timeline_text(name, lang);
            let setup = lesson.embedded_setup(name, text, lang)?;
            island::figure(FigureProps::new(&lesson.id, name, text, setup, lang))?
        }
        Embed::Case(figure) => case(lesson, figure, lang)?,
        Embed::Question(item) => html! {
            (island::question(lesson, item, book, lang)?)
            (fingerprints::of_lesson(lesson, book))
        },
        Embed::Quiz(quiz) => html! {
            (island::quiz_alone(&folder, lesson, quiz, book, lang)?)
            (island_data::spare_beside(quiz, lesson, &folder))
            (fingerprints::of_lesson(lesson, book))
            @if lesson.is_self_test { div hidden data-attempts=(Attempts::First.as_text()) {} }
        },
    };
    let from = back(&folder, lesson.title.in_lang(lang));
    Ok(html! { (part) (from) })
}

/// A figure as its lesson has it, with the steps of the first case that shows it.
fn case(lesson: &Lesson, name: &str, lang: Lang) -> Result<Html, Problem> {
    let mut steps = Vec::new();
    let mut story = Vec::new();
    if let Some((_, directive)) = lesson.cases(lang).find(|(figure, _)| *figure == name) {
        steps = steps::elsewhere(directive, lesson, lang)?;
        story = lesson.story(directive, lang)?.choices;
    }
    if let Some(figure) = lesson.connections.get(name) {
        let data = connections::data(figure, "fl-connections".to_owned(), story, steps, lang);
        return island::connections(name, data, lang);
    }

    let text = lesson.timeline_text(name, lang);
    let setup = Setup { is_folded: true, ..lesson.setup(name, text, lang)? };
    island::figure(FigureProps::new(&lesson.id, name, text, setup, lang).with_steps(steps))
}

/// A level.
pub fn level(filed: &Filed, book: &Book, lang: Lang) -> Result<Html, Problem> {
    let from = back(&format!("../../../{}", filed.path()), filed.title().in_lang(lang));
    Ok(html! { (island::level(None, filed, book, lang)?) (from) })
}

/// The place for a timeline whose text comes with the address, and what to do if there is none.
pub fn own(lang: Lang, has_lab: bool) -> Html {
    html! {
        div data-own="" {
            p {
                (pick!(lang,
                    zh: "这里显示链接里的时间线，可是这个网址里没有，或者不完整。请在演练场里重新复制链接，把#和它后面的部分接在这个网址后面。",
                    en: "This page shows the timeline from a link, but this address has none, or it's incomplete. Copy the link in the lab again, and add everything from the # on to this address."))
            }
        }
        @if has_lab {
            (back("../lab/", pick!(lang, zh: "演练场", en: "Lab")))
        } @else {
            (back("../", pick!(lang, zh: "课程", en: "Lessons")))
        }
    }
}

/// The only link of these pages. It leaves the page around the frame as it is.
fn back(to: &str, title: &str) -> Html {
    html! { p.from { a href=(to) target="_blank" rel="noopener" { "Fencelab" span { " · " (title) } } } }
}
