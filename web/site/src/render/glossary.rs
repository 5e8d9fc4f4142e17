//! The glossary page: each term in both languages, with the anchor that lessons link to.

use crate::{
    content::book::Term,
    render::lang::{html_lang, pick},
};
use fencelab::wording::Lang;
use maud::{Markup, html};

/// The content of the page.
pub fn body(terms: &[Term], langs: &[Lang], lang: Lang) -> Markup {
    let other = langs.iter().copied().find(|it| *it != lang);
    html! {
        h1 { (pick(lang, "词汇表", "Glossary")) }
        div.short { p {
            (pick(lang,
                "每个概念只用一个词，按课程中出现的顺序排列",
                "One word for each concept, in the order of the lessons"))
            @if other.is_some() { (pick(lang, "，附英文", ", with the Chinese term")) }
            (pick(lang, "。", "."))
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
