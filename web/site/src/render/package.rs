//! What a lesson is like in a SCORM package: which answers count, its links, and its manifest.

use crate::{
    content::{
        lesson::Lesson,
        prose::{Block, Placed, is_section, outermost},
    },
    render::lang::html_lang,
};
use fencelab::wording::Lang;
use maud::{Html, html};
use pulldown_cmark::{Event, Tag};

/// Which answer to a question with choices counts. A package has no settings, so there's one for each.
#[derive(Clone, Copy)]
pub enum Attempts {
    First,
    Best,
}

impl Attempts {
    pub const ALL: [Self; 2] = [Self::First, Self::Best];

    /// The packages that a lesson has. In a self-test, only first answers score.
    pub fn of(lesson: &Lesson) -> &'static [Self] {
        if lesson.is_self_test { &[Self::First] } else { &Self::ALL }
    }

    /// Its name for scripts and style sheets.
    pub fn as_text(self) -> &'static str {
        match self {
            Self::First => "first",
            Self::Best => "best",
        }
    }

    /// The path of a lesson's package, below the root of a language.
    pub fn path(self, lesson: &Lesson) -> String {
        match self {
            Self::First if !lesson.is_self_test => format!("scorm/{}.first-attempt.zip", lesson.id),
            Self::First | Self::Best => format!("scorm/{}.zip", lesson.id),
        }
    }
}

/// What tells the system that this is one lesson with one page.
pub fn manifest<'a>(lesson: &Lesson, names: impl Iterator<Item = &'a str>, lang: Lang) -> Html {
    let id = format!("fencelab-{}-{}", lesson.id, html_lang(lang));
    let title = lesson.title.in_lang(lang);
    html! {
        (Html::from_already_escaped_const("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"))
        manifest identifier=(id) version="1.0" xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2"
            xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2" {
            metadata { schema { "ADL SCORM" } schemaversion { "1.2" } }
            organizations default="lessons" {
                organization identifier="lessons" {
                    title { (title) }
                    item identifier="lesson" identifierref="page" { title { (title) } }
                }
            }
            resources {
                resource identifier="page" type="webcontent" adlcp:scormtype="sco" href="index.html" {
                    @for name in names { file href=(name) {} }
                }
            }
        }
    }
}

/// Where a page is read, which decides where its links to other pages lead.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Medium<'a> {
    Site,
    /// A package has only one page. `home` is the full address of the site's pages in its language.
    Package {
        home: Option<&'a str>,
    },
}

impl Medium<'_> {
    /// The address of a link in a lesson. `None` if its page can't be reached from here.
    pub fn address(self, link: &str) -> Option<String> {
        match (self, link.strip_prefix("../")) {
            (Self::Package { home }, Some(path)) => home.map(|home| format!("{home}{path}")),
            _ => Some(link.to_owned()),
        }
    }

    /// A link, or only its text if its page can't be reached from here.
    pub fn link(self, to: &str, text: &str) -> Html {
        match self.address(to) {
            Some(address) => html! { a href=(address) { (text) } },
            None => html! { (text) },
        }
    }
}

/// Removes the paragraphs that link to the review page, which never sees the answers given in a
/// package. A heading goes with its only paragraph.
pub fn remove_review(blocks: &mut [Block]) {
    let count = blocks.len();
    for (index, block) in blocks.iter_mut().enumerate() {
        let Block::Markdown(events) = block else { continue };
        let ends_page = index + 1 == count;

        let parts: Vec<_> = outermost(events).collect();
        let mut kept = Vec::new();
        for (place, &part) in parts.iter().enumerate() {
            let ends_section = parts.get(place + 1).map_or(ends_page, |next| is_section(next));
            if !is_review_paragraph(part) {
                kept.push(part);
            } else if ends_section {
                kept.pop_if(|previous| is_section(previous));
            }
        }
        *events = kept.concat();
    }
}

fn is_review_paragraph(events: &[Placed]) -> bool {
    let is_paragraph = matches!(events.first(), Some((_, Event::Start(Tag::Paragraph))));
    let has_link = events.iter().any(|(_, event)| match event {
        Event::Start(Tag::Link { dest_url, .. }) => dest_url.starts_with("../review/"),
        _ => false,
    });
    is_paragraph && has_link
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{
        content::prose::{Prose, plain},
        render::markdown::short_text,
    };
    use std::path::PathBuf;

    #[test]
    fn a_promise_of_the_review_page_goes_and_takes_an_empty_section_along() {
        let promise = "See [this](../review/).";
        let text = ["a", "## b", promise, "## c", promise, "d", "## e", promise].join("\n\n");
        let mut blocks = Prose::parse(PathBuf::new(), &text, "", Lang::En).blocks;

        remove_review(&mut blocks);

        let parts = blocks.iter().flat_map(|block| outermost(block.events()));
        let left: Vec<_> = parts.map(|part| plain(part).trim().to_owned()).collect();
        assert_eq!(left, ["a", "c", "d"]);
    }

    #[test]
    fn links_to_other_pages_lead_to_the_site_or_are_text() {
        let text = "a [c *d*](../b/) [f](#e) [h](../g/).";
        let html = |home| short_text(text, Medium::Package { home }, Lang::En).into_string();
        assert_eq!(
            html(Some("https://host/en/")),
            "<p>a <a href=\"https://host/en/b/\">c <em>d</em></a> <a href=\"#e\">f</a> <a href=\"https://host/en/g/\">h</a>.</p>\n"
        );
        assert_eq!(html(None), "<p>a c <em>d</em> <a href=\"#e\">f</a> h.</p>\n");
    }
}
