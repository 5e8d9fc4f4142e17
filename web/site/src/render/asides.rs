//! What a reader may look up without leaving a page: its terms and its sources.
//!
//! Each is a link to a folded list at the end of the page, so it works without scripts, in packages and on paper.
//! web/loader/page/asides.ts shows the entry in place instead.

use crate::content::{
    book::Term,
    link::{self, Target},
};
use fencelab::{pick, wording::Lang};
use maud::{Html, html};

struct Source {
    url: String,
    /// The link's title, which says what it is.
    title: String,
}

/// The terms and sources of one page, in the order in which it names them.
#[derive(Default)]
pub struct Asides<'a> {
    glossary: &'a [Term],
    /// The number of the first source, after the page's own footnotes. `None` if links to the web stay links.
    first_number: Option<usize>,
    terms: Vec<&'a Term>,
    sources: Vec<Source>,
}

/// What stands before and after a link's text.
pub struct Around {
    pub before: String,
    pub after: String,
}

impl<'a> Asides<'a> {
    pub fn new(glossary: &'a [Term], first_number: Option<usize>) -> Self {
        Self { glossary, first_number, ..Self::default() }
    }

    /// Takes note of a link, if it leads to a term or a source.
    pub fn add(&mut self, to: &str, title: &str) -> Option<Around> {
        match link::target(to) {
            Target::Relative => self.add_term(to),
            Target::Web => self.add_source(to, title),
            _ => None,
        }
    }

    fn add_term(&mut self, to: &str) -> Option<Around> {
        let (page, id) = to.split_once('#')?;
        let term = self.glossary.iter().find(|term| term.id == id)?;
        if page.trim_start_matches("../") != "glossary/" {
            return None;
        }
        if self.terms.iter().all(|known| known.id != id) {
            self.terms.push(term);
        }
        let id = html_escape::encode_double_quoted_attribute(id);
        let before = format!(r##"<a class="term" href="#term:{id}">"##);
        Some(Around { before, after: "</a>".to_owned() })
    }

    fn add_source(&mut self, url: &str, title: &str) -> Option<Around> {
        let first_number = self.first_number?;
        let place = self.sources.iter().position(|source| source.url == url).unwrap_or_else(|| {
            self.sources.push(Source { url: url.to_owned(), title: title.to_owned() });
            self.sources.len() - 1
        });
        let number = first_number + place;
        let after =
            html! { sup { a href={ "#fn:" (number) } role="doc-noteref" { "[" (number) "]" } } };
        Some(Around { before: String::new(), after: after.into_string() })
    }

    /// The lists, folded.
    pub fn lists(&self, lang: Lang) -> Html {
        let title = match (self.terms.is_empty(), self.sources.is_empty()) {
            (true, true) => return html! {},
            (true, false) => pick!(lang, zh: "出处", en: "Sources"),
            (false, true) => pick!(lang, zh: "术语", en: "Terms"),
            (false, false) => pick!(lang, zh: "术语和出处", en: "Terms and sources"),
        };
        let first_number = self.first_number.unwrap_or(1);
        html! {
            details.covered.asides {
                summary { (title) }
                @for term in &self.terms {
                    p id={ "term:" (term.id) } {
                        dfn { (term.word(lang)) } (pick!(lang, zh: "：", en: ": ")) (term.meaning.in_lang(lang))
                    }
                }
                @if !self.sources.is_empty() {
                    ol start=(first_number) {
                        @for (number, Source { url, title }) in (first_number..).zip(&self.sources) {
                            li id={ "fn:" (number) } {
                                a href=(url) { (title) }
                                " " small translate="no" { (host(url)) }
                            }
                        }
                    }
                }
            }
        }
    }
}

fn host(url: &str) -> &str {
    url.split('/').nth(2).unwrap_or(url)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn glossary() -> Vec<Term> {
        vec![toml::from_str("id = \"lease\"\nen = \"lease\"\nmeaning = \"a <b>\"").expect("a term")]
    }

    #[test]
    fn terms_and_sources_are_listed_once_and_other_links_stay() {
        let glossary = glossary();
        let mut asides = Asides::new(&glossary, Some(3));
        for _ in 0..2 {
            let term = asides.add("../glossary/#lease", "").expect("it is a term");
            assert_eq!(term.before, "<a class=\"term\" href=\"#term:lease\">");
            let source = asides.add("https://example.org/a", "A guide").expect("a source");
            assert!(source.before.is_empty() && source.after.contains("href=\"#fn:3\""));
        }
        for other in ["../glossary/", "../02-timeline/#lease", "#lease", "mailto:a@example.org"] {
            assert!(asides.add(other, "").is_none(), "{other}");
        }
        let lists = asides.lists(Lang::En).into_string();
        assert_eq!(lists.matches(" id=").count(), 2, "{lists}");
        assert!(lists.contains("a &lt;b&gt;"));
        assert!(lists.contains("A guide</a> <small translate=\"no\">example.org</small>"));
    }

    #[test]
    fn an_authors_links_to_the_web_are_meant_to_be_followed() {
        let mut asides = Asides::new(&[], None);
        assert!(asides.add("https://example.org/a", "").is_none());
        assert_eq!(asides.lists(Lang::En).into_string(), "");
    }
}
