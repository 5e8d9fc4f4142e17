//! Pages that are a title, a sentence and a list: of lessons, field notes, questions, incidents, syntax and terms.

use crate::{
    content::book::Book,
    render::{glossary, lang::pick, lesson_list, lists, syntax},
};
use fencelab::wording::Lang;
use maud::{Markup, html};

/// One of these pages.
pub struct Index<'a> {
    /// Its path below the root of a language.
    pub path: &'static str,
    pub class: &'static str,
    /// Its title and description.
    pub about: (&'static str, &'static str),
    pub body: Box<dyn Fn() -> Markup + 'a>,
}

/// Those that have something to list.
pub fn all(book: &Book, lang: Lang) -> Vec<Index<'_>> {
    let field = (
        pick(lang, "各系统对照", "Field notes"),
        pick(
            lang,
            "什么能当令牌，在哪里校验，恢复后会不会倒退。",
            "What can be the token in each system, where it's checked, and whether it can go backward after a restore.",
        ),
    );
    let questions = (
        pick(lang, "常见问题", "Questions"),
        pick(
            lang,
            "先看答案，再动手改时间线验证。",
            "Each with an answer, and a timeline that you can change to check it.",
        ),
    );
    let incidents = (
        pick(lang, "真实事故", "Incidents"),
        pick(
            lang,
            "真实项目的缺陷报告，每份都简化成一条可以拖动的时间线。",
            "Bug reports from real projects, each reduced to a timeline that you can change.",
        ),
    );
    let words = (
        pick(lang, "词汇表", "Glossary"),
        pick(
            lang,
            "租约、令牌、水位等术语，中英对照。",
            "Lease, token, watermark and other terms, in English and Chinese.",
        ),
    );
    let mut all = Vec::new();
    if book.front().is_none() {
        all.push(list("", lists::about(lang), move || lesson_list::list(book, lang)));
    }
    if !book.notes.is_empty() {
        all.push(list("field/", field, move || lists::notes(book, "", lang)));
    }
    if !book.questions.is_empty() {
        all.push(list("questions/", questions, move || lists::questions(book, "", lang)));
    }
    if !book.incidents.is_empty() {
        all.push(list("incidents/", incidents, move || lists::incidents(book, "", lang)));
    }
    if !book.syntax.is_empty() {
        let page = list("syntax/", syntax::about(lang), move || syntax::body(&book.syntax, lang));
        all.push(Index { class: "syntax", ..page });
    }
    if !book.terms.is_empty() {
        let body = Box::new(move || glossary::body(&book.terms, &book.langs, lang));
        all.push(Index { path: "glossary/", class: "list", about: words, body });
    }
    all
}

fn list<'a>(
    path: &'static str,
    about: (&'static str, &'static str),
    items: impl Fn() -> Markup + 'a,
) -> Index<'a> {
    let body = move || {
        html! {
            h1 { (about.0) }
            div.short { p { (about.1) } }
            (items())
        }
    };
    Index { path, class: "list", about, body: Box::new(body) }
}
