//! What a lesson is like in a SCORM package: which answers count, its links, and its manifest.

use crate::{content::lesson::Lesson, render::lang::html_lang};
use fencelab::wording::Lang;
use maud::{Markup, PreEscaped, html};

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

#[cfg(test)]
mod tests {
    use super::*;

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
