//! What a lesson is like in a SCORM package: which answers count, its links, and its manifest.

use crate::{content::lesson::Lesson, render::lang::html_lang};
use fencelab::wording::Lang;
use maud::{Markup, PreEscaped, html};
use std::ops::Range;

/// Which answer to a question with choices counts. A package has no settings, so there's one for each.
#[derive(Clone, Copy)]
pub enum Attempts {
    First,
    Best,
}

impl Attempts {
    pub const ALL: [Self; 2] = [Self::First, Self::Best];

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
            Self::First => format!("scorm/{}.first-attempt.zip", lesson.id),
            Self::Best => format!("scorm/{}.zip", lesson.id),
        }
    }
}

/// What tells the system that this is one lesson with one page.
pub fn manifest<'a>(lesson: &Lesson, names: impl Iterator<Item = &'a str>, lang: Lang) -> Markup {
    let id = format!("fencelab-{}-{}", lesson.id, html_lang(lang));
    let title = lesson.title.in_lang(lang);
    html! {
        (PreEscaped("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n"))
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

/// The page's links to other pages, which aren't in the package: with the address of this language's pages they lead
/// there, otherwise their text is left.
pub fn without_neighbours(body: &str, address: Option<&str>) -> String {
    const LINK: &str = "<a href=\"../";
    let mut parts = body.split(LINK);
    let mut out = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        match (address, part.split_once('>')) {
            (Some(address), _) => out += &format!("<a href=\"{address}{part}"),
            (None, Some((_, text))) => out += &text.replacen("</a>", "", 1),
            (None, None) => out += part,
        }
    }
    out
}

/// The page without the paragraphs that link to the review page, which never sees the answers given in a package. A
/// heading goes with its only paragraph.
pub fn without_review(body: &str) -> String {
    let mut body = body.to_owned();
    while let Some(Range { mut start, end }) = paragraph_with(&body, "<a href=\"../review/") {
        let is_first = body[..start].trim_end().ends_with("</h2>");
        let rest = body[end..].trim_start();
        let is_last = rest.is_empty()
            || ["<h2", "<details class=\"covered\""].iter().any(|tag| rest.starts_with(tag));
        if is_first && is_last {
            start = body[..start].rfind("<h2").unwrap_or(start);
        }
        body.replace_range(start..end, "");
    }
    body
}

/// The first paragraph that contains a piece of HTML.
fn paragraph_with(body: &str, piece: &str) -> Option<Range<usize>> {
    body.match_indices("<p>").find_map(|(start, _)| {
        let end = start + body[start..].find("</p>")? + "</p>".len();
        body[start..end].contains(piece).then_some(start..end)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_promise_of_the_review_page_goes_and_takes_an_empty_section_along() {
        let promise = "<p>See <a href=\"../review/\">this</a>.</p>";
        let body = format!("<p>a</p><h2 id=\"b\">b</h2>\n{promise}<h2>c</h2>{promise}<p>d</p>");
        assert_eq!(without_review(&body), "<p>a</p><h2>c</h2><p>d</p>");
    }

    #[test]
    fn links_to_other_pages_lead_to_the_site_or_are_text() {
        let body =
            "a <a href=\"../b/\">c <b>d</b></a> <a href=\"#e\">f</a> <a href=\"../g/\">h</a>.";
        assert_eq!(
            without_neighbours(body, Some("https://host/en/")),
            "a <a href=\"https://host/en/b/\">c <b>d</b></a> <a href=\"#e\">f</a> <a href=\"https://host/en/g/\">h</a>."
        );
        assert_eq!(without_neighbours(body, None), "a c <b>d</b> <a href=\"#e\">f</a> h.");
    }
}
