//! The content of a lesson page: its prose, with every directive replaced.

use crate::{
    content::{
        book::Book,
        directive::{Shown, resolve},
        facts,
        lesson::{Card, Lesson},
        prose::{Block, blocks},
        sql::Statement,
    },
    problem::Problem,
    render::{code, island, lang::pick, lists, markdown::to_html, page::link, recipe},
};
use fencelab::wording::Lang;
use maud::{Markup, PreEscaped, html};

/// Title, short version, prose and islands, sources.
pub fn body(lesson: &Lesson, book: &Book, lang: Lang) -> Result<Markup, Problem> {
    let (file, text) = lesson.prose(lang);
    let (mut parts, mut headings) = (Vec::new(), 0);
    let blocks = blocks(text);
    for (place, block) in blocks.iter().enumerate() {
        let (line, put) = match block {
            Block::Prose { text, line } => {
                let put = prose(text, blocks[..place].last(), lesson, lang, &mut headings);
                (line, put)
            }
            Block::Directive { name, argument, line } => {
                (line, directive(name, argument, lesson, book, lang))
            }
        };
        parts.push(put.map_err(|why| why.at(format!("{}:{line}", file.display())))?);
    }
    Ok(html! {
        h1 { (lesson.title.in_lang(lang)) }
        @if lesson.minutes > 0 {
            p.minutes { (pick(lang, "约", "about ")) (lesson.minutes) (pick(lang, "分钟", " minutes")) }
        }
        @for part in &parts { (part) }
        @if !lesson.sources.is_empty() {
            h2 { (pick(lang, "出处", "Sources")) }
            ul { @for source in &lesson.sources { li { (link(&source.url, &source.name)) } } }
        }
    })
}

fn prose(
    text: &str,
    before: Option<&Block>,
    lesson: &Lesson,
    lang: Lang,
    headings: &mut usize,
) -> Result<Markup, Problem> {
    let text = facts::fill(text, &lesson.timelines, lang)?;
    let (lead, rest) = text.split_at(before_heading(&text));
    let mut part = |markdown| PreEscaped(to_html(markdown, headings));
    Ok(match before {
        // The text above the first heading is the short version.
        None => html! { div.short { (part(lead)) } (part(rest)) },
        // The text below a guess explains its answer, so the style sheet covers it until then.
        Some(Block::Directive { name, .. }) if name == "predict" && !lead.trim().is_empty() => {
            html! {
                div.after-guess data-cover=(pick(lang, "猜过或跳过之后，这里会显示解释", "Guess or skip to see the explanation")) {
                    (part(lead))
                }
                (part(rest))
            }
        }
        Some(_) => part(&text),
    })
}

/// The length of the text above the first heading.
fn before_heading(prose: &str) -> usize {
    prose.split_inclusive('\n').take_while(|line| !line.starts_with("## ")).map(str::len).sum()
}

/// What a directive puts in.
pub fn directive(
    name: &str,
    argument: &str,
    lesson: &Lesson,
    book: &Book,
    lang: Lang,
) -> Result<Markup, Problem> {
    let id = &lesson.id;
    Ok(match resolve(name, argument, lesson, book)? {
        Shown::Timeline { name, text } => island::chosen(lesson, name, text, lang)?,
        Shown::Prediction(item) => island::prediction(id, item, lang),
        Shown::Quiz(quiz) => island::quiz(id, quiz, lang),
        Shown::Level(filed) => island::level(Some(id), filed, book, lang),
        Shown::Sql(statement) => table(statement, lang),
        Shown::Recipe(recipe) => recipe::text(&recipe, lang),
        Shown::Results(results) => recipe::results(&results, lang),
        Shown::Cards => cards(&lesson.cards, lang),
        Shown::AllCards => all_cards(book, lang),
        Shown::Lessons => lists::lessons(book, lang),
        Shown::Questions => lists::questions(book, "questions/", lang),
        Shown::Field => lists::notes(book, "field/", lang),
        Shown::Incidents => lists::incidents(book, "incidents/", lang),
    })
}

/// Cards, with their answers folded away.
fn cards(cards: &[Card], lang: Lang) -> Markup {
    html! {
        div.cards {
            @for card in cards {
                details {
                    summary { (card.front.in_lang(lang)) }
                    p { (card.back.in_lang(lang)) }
                }
            }
        }
    }
}

fn all_cards(book: &Book, lang: Lang) -> Markup {
    html! {
        @for lesson in book.lessons.iter().filter(|lesson| !lesson.cards.is_empty()) {
            h3 { (lesson.title.in_lang(lang)) }
            (cards(&lesson.cards, lang))
        }
    }
}

/// An SQL statement, and a table of the database's results.
fn table(statement: &Statement, lang: Lang) -> Markup {
    let headings = match lang {
        Lang::Zh => {
            ["行里的fence", "带来的令牌", "改了几行", "之后的fence", "之后的balance", "意思"]
        }
        Lang::En => {
            ["fence in the row", "token", "rows changed", "fence after", "balance after", "meaning"]
        }
    };
    let none = pick(lang, "没有这一行", "no such row");
    html! {
        (code::block(&statement.text, "sql"))
        div.wide.table.results tabindex="0" {
            table {
                thead { tr { @for heading in headings { th scope="col" { (heading) } } } }
                tbody {
                    @for case in &statement.cases {
                        tr data-changed=(case.changed) {
                            td { (case.before.as_deref().unwrap_or(none)) }
                            td { (case.token) }
                            td { (case.changed) }
                            td { (case.after.as_deref().unwrap_or("–")) }
                            td { (case.balance.map_or("–".to_owned(), |it| it.to_string())) }
                            td { (case.note.in_lang(lang)) }
                        }
                    }
                }
            }
        }
    }
}
