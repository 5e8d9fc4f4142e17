//! Pages that are a title, a sentence and a list: of lessons, field notes, questions, incidents, syntax and terms.

use crate::{
    content::book::Book,
    render::{comparison, fingerprints, glossary, guide, lesson_list, lists, search, syntax},
};
use fencelab::{pick, wording::Lang};
use maud::{Html, html};

/// One of these pages.
pub struct Index<'a> {
    /// Its path below the root of a language.
    pub path: &'static str,
    pub class: &'static str,
    /// Its title and description.
    pub about: (&'static str, &'static str),
    pub body: Box<dyn Fn() -> Html + 'a>,
}

/// Those that have something to list.
pub fn all(book: &Book, lang: Lang) -> Vec<Index<'_>> {
    let field = (
        pick!(lang, zh: "各系统对照", en: "Field notes"),
        pick!(lang,
            zh: "什么能当令牌，在哪里校验，恢复后会不会倒退。",
            en: "What can be the token in each system, where it's checked, and whether it can go backward after a restore.",
        ),
    );
    let questions = (
        pick!(lang, zh: "常见问题", en: "Questions"),
        pick!(lang,
            zh: "按你看到的现象找。每一页先给答案，再讲经过和解决办法。",
            en: "Look for what you see. Each page has the answer, how it happens, and the fix.",
        ),
    );
    let incidents = (
        pick!(lang, zh: "真实事故", en: "Incidents"),
        pick!(lang,
            zh: "真实项目的缺陷报告：一步步看哪里出了错，怎样才能避免。",
            en: "Bug reports from real projects: what went wrong, step by step, and what would have stopped it.",
        ),
    );
    let words = (
        pick!(lang, zh: "词汇表", en: "Glossary"),
        pick!(lang,
            zh: "租约、令牌、水位等术语，中英对照。",
            en: "Lease, token, watermark and other terms, in English and Chinese.",
        ),
    );
    let mut all = Vec::new();
    if book.front().is_none() {
        all.push(list("", lists::about(lang), move || {
            html! { (lesson_list::list(book, lang)) (fingerprints::of_book(book)) }
        }));
    }
    if !book.notes.is_empty() {
        let about = if book.guide.is_some() { guide::about(lang) } else { field };
        all.push(list("field/", about, move || {
            html! {
                @if let Some(own) = &book.guide { (guide::body(own, lang)) }
                (comparison::table(book, "", lang))
            }
        }));
    }
    if !book.questions.is_empty() {
        all.push(list("questions/", questions, move || {
            html! { (search::field(book)) (lists::questions(book, "", lang)) }
        }));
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
    items: impl Fn() -> Html + 'a,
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
