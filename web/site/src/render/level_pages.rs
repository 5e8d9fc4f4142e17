//! Where levels appear: in their list, on their own pages, and as links below questions.

use crate::{
    content::{
        book::Book,
        level::{self, Filed},
    },
    problem::Problem,
    render::{code, island, markdown::in_phrases},
};
use fencelab::{pick, say, wording::Lang};
use maud::{Html, html};

/// The title and description of the list.
pub fn about(lang: Lang) -> (&'static str, &'static str) {
    match lang {
        Lang::Zh => (
            "代码闯关",
            "评审一段真实的代码，亲手让它出错，再把它修好。有的代码本来就是对的，有的要你自己写SQL。",
        ),
        Lang::En => (
            "Levels",
            "Review real code, break it, and fix it. Some of it is right as it is, and some needs your own SQL.",
        ),
    }
}

/// What a level is called among others.
pub fn name(filed: &Filed, lang: Lang) -> String {
    let kind = if filed.is_challenge() { pick!(lang, zh: "SQL：", en: "SQL: ") } else { "" };
    format!("{kind}{}", filed.title().in_lang(lang))
}

/// The content of the list's page: a map of tiles, which web/loader/course/level-map.ts fills.
pub fn list(book: &Book, lang: Lang) -> Html {
    let (title, about) = about(lang);
    let numbered: Vec<(usize, &Filed)> = (1..).zip(&book.levels).collect();
    html! {
        h1 { (title) }
        p { (about) }
        div.levels {
            @if let Some(first) = book.levels.first() {
                div.levels-top {
                    a.go href={ (first.id()) "/" } { (pick!(lang, zh: "从第1关开始 →", en: "Start with level 1 →")) }
                    (count(numbered.len(), lang))
                }
            }
            @for levels in numbered.chunk_by(|(_, one), (_, next)| one.chapter == next.chapter) {
                (chapter(levels, lang))
            }
            p.levels-key { (pick!(lang,
                zh: "一次答对、不看提示，可得一颗星★；重玩时做到，可得一颗重玩星☆。",
                en: "Solve a level at the first try, without hints, to earn a star ★. Do it when you play again to earn a replay star ☆.")) }
        }
    }
}

/// Without scripts, nobody knows how many are solved.
fn count(levels: usize, lang: Lang) -> Html {
    let unit = if levels == 1 { " level" } else { " levels" };
    html! { span.levels-count { (levels) (say!(lang, zh: "关", en: "{unit}")) } }
}

/// Levels in a row that name the same chapter, or none, each with its number.
fn chapter(levels: &[(usize, &Filed)], lang: Lang) -> Html {
    let (first_number, first) = levels[0];
    let title = first.chapter.in_lang(lang);
    html! {
        section {
            @if !title.is_empty() {
                div.levels-chapter { h2 { (title) } (count(levels.len(), lang)) }
            }
            ol start=(first_number) {
                @for (number, filed) in levels {
                    li data-level=(filed.id()) {
                        span.level-number { (number) @if filed.is_challenge() { " · SQL" } }
                        a href={ (filed.id()) "/" } { (in_phrases(filed.title().in_lang(lang))) }
                        p { (code::inline(filed.must().in_lang(lang))) }
                    }
                }
            }
        }
    }
}

/// The content of a level's page.
pub fn page(filed: &Filed, book: &Book, lang: Lang) -> Result<Html, Problem> {
    let shows =
        |lesson| level::shown_in(lesson, &book.levels, lang).any(|it| it.file == filed.file);
    Ok(html! {
        h1 { (filed.title().in_lang(lang)) }
        (island::level(None, filed, book, lang)?)
        nav.steps aria-label=(pick!(lang, zh: "其他页面", en: "Other pages")) {
            a href="../" { (pick!(lang, zh: "← 全部关卡", en: "← All levels")) }
            @if let Some(lesson) = book.lessons.iter().find(|it| !it.is_front() && shows(it)) {
                a href={ "../../" (lesson.id) "/" } { (pick!(lang, zh: "对应的课程", en: "The lesson on this")) }
            }
        }
    })
}

/// Links to the levels of the question page at this path. Nothing for other pages.
pub fn of_question(path: &str, book: &Book, lang: Lang) -> Html {
    let is_its = |it: &&Filed| it.questions().iter().any(|id| path == format!("questions/{id}/"));
    html! {
        @for filed in book.levels.iter().filter(is_its) {
            p.to-level {
                (pick!(lang, zh: "这样的PR，你会批准吗？", en: "Would you approve this pull request? "))
                a href={ "../../" (filed.path()) } { (filed.title().in_lang(lang)) }
            }
        }
    }
}
