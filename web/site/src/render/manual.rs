//! The manual's pages, with their live examples and the list of pages.

use crate::{
    content::{
        book::Book,
        files::hash,
        manual::{self, Block, LANG, Manual, ManualPage, Part},
        quiz_blocks,
    },
    problem::Problem,
    render::{feedback, island, markdown::Markdown, search, sections},
};
use fencelab::{pick, wording::Lang};
use fencelab_diagram::controls::{Setup, element_setup};
use fencelab_playground::{FigureProps, QuizData};
use maud::{Html, html};
use pulldown_cmark::HeadingLevel;

/// The class of the manual's pages.
pub const CLASS: &str = "manual";

/// A link from the page for instructors to the page with this path below the manual. An author's site has no manual, and says
/// where to find it.
pub fn see(page: &str, title: &str, book: &Book, lang: Lang) -> Html {
    let path = format!("{}{page}", manual::PATH);
    html! {
        @if book.manual.is_some() {
            a href={ "../" (manual::from_home(&path)) } hreflang=(LANG.as_tag()) {
                (title) (pick!(lang, zh: "（英文）", en: ""))
            }
        } @else {
            (title)
            (pick!(lang,
                zh: "，见Fencelab的英文手册。运行fencelab learn就能打开。",
                en: " is in Fencelab's manual, which the command fencelab learn shows."))
        }
    }
}

pub fn body(page: &ManualPage, manual: &Manual, book: &Book) -> Result<Html, Problem> {
    let mut markdown = Markdown::new(&page.pictures, &[], LANG);
    let mut blocks = Vec::new();
    for block in &page.blocks {
        blocks.push(match block {
            Block::Markdown(events) => with_focusable_code(markdown.html(events)),
            Block::Timeline { line, text, has_machines } => {
                timeline(text, *has_machines, *line, page)?
            }
            Block::Quiz { line, text } => quiz(text, *line, page, book)?,
        });
    }

    let part = manual.parts.iter().find(|part| has_page(part, page));
    Ok(html! {
        h1 { (page.title) }
        @if let Some(part) = part {
            p.minutes { a href=(page.link_to(manual::PATH)) { (manual.index.title) } " · " (part.title) }
            (list(page, manual))
        } @else {
            (search::field_of_manual())
        }
        @for block in blocks { (block) }
        (way_on(page, manual))
    })
}

/// On a phone, code scrolls sideways, and that has to work by keyboard too.
fn with_focusable_code(html: Html) -> Html {
    Html::from_already_escaped(html.into_string().replace("<pre>", "<pre tabindex=\"0\">"))
}

/// What a reader changes or answers is stored under this name, so it follows the example's text and not its place.
fn example_name(text: &str) -> String {
    format!("{CLASS}-{}", hash(text.as_bytes()))
}

fn timeline(
    text: &str,
    has_machines: bool,
    fence: usize,
    page: &ManualPage,
) -> Result<Html, Problem> {
    let attribute = |name: &str| (has_machines && name == "machines").then(String::new);
    let setup = element_setup(text, &attribute, LANG)
        .map_err(|mut mistakes| Problem::from(mistakes.remove(0).message).at(page.place(fence)))?;
    let setup = Setup { is_standalone: false, is_folded: true, ..setup };
    island::figure(FigureProps::new(CLASS, &example_name(text), text, setup, LANG))
}

fn quiz(text: &str, fence: usize, page: &ManualPage, book: &Book) -> Result<Html, Problem> {
    let name = example_name(text);
    let quiz = quiz_blocks::alone(&name, text, LANG)
        .map_err(|mistake| Problem::new(mistake.message).at(page.place(fence + mistake.line)))?;

    let mut data = QuizData::new(&name, quiz, LANG);
    feedback::add_to(&mut data, book)?;
    // Somebody who tries a wrong option here doesn't hold its belief, so it moves no card.
    data.topics.clear();
    island::quiz_with_data(data)
}

fn has_page(part: &Part, page: &ManualPage) -> bool {
    part.pages.iter().any(|own| own.path == page.path)
}

/// All pages, and the sections of this one.
fn list(page: &ManualPage, manual: &Manual) -> Html {
    let items = html! {
        @for part in &manual.parts {
            li {
                details open[has_page(part, page)] {
                    summary { (part.title) }
                    ol { @for listed in &part.pages { (list_item(listed, page)) } }
                }
            }
        }
    };
    sections::nav("Contents", items)
}

fn list_item(listed: &ManualPage, shown: &ManualPage) -> Html {
    let is_shown = listed.path == shown.path;
    let sections = shown.sections().filter(|section| section.level == HeadingLevel::H2);
    html! {
        li {
            a href=(shown.link_to(&listed.path)) aria-current=[is_shown.then_some("page")] { (listed.title) }
            @if is_shown {
                ol { @for section in sections { li { a href={ "#" (section.id) } { (section.title) } } } }
            }
        }
    }
}

fn way_on(page: &ManualPage, manual: &Manual) -> Html {
    let previous = manual.pages().take_while(|other| other.path != page.path).last();
    let next = manual.pages().skip_while(|other| other.path != page.path).nth(1);
    html! {
        nav.steps aria-label="Pages" {
            @if let Some(previous) = previous { a href=(page.link_to(&previous.path)) { "← " (previous.title) } }
            @if let Some(next) = next { a href=(page.link_to(&next.path)) { (next.title) " →" } }
        }
    }
}
