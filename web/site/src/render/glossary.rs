//! The glossary page: each term in both languages, with the anchor that lessons link to.

use crate::{content::book::Term, render::lang::html_lang};
use fencelab::{pick, wording::Lang};
use maud::{Html, html};

/// The content of the page.
pub fn body(terms: &[Term], langs: &[Lang], lang: Lang) -> Html {
    let other = langs.iter().copied().find(|it| *it != lang);
    html! {
        h1 { (pick!(lang, zh: "词汇表", en: "Glossary")) }
        div.short { p {
            (pick!(lang,
                zh: "每个概念只用一个词，按课程中出现的顺序排列",
                en: "One word for each concept, in the order of the lessons"))
            @if other.is_some() { (pick!(lang, zh: "，附英文", en: ", with the Chinese term")) }
            (pick!(lang, zh: "。", en: "."))
        } }
        dl.glossary {
            @for term in terms {
                div id=(term.id) {
                    dt {
                        dfn { (term.word(lang)) }
                        @if let Some(other) = other {
                            " " span.other lang=(html_lang(other)) { (term.word(other)) }
                        }
                    }
                    dd { (term.meaning.in_lang(lang)) }
                }
            }
        }
    }
}
