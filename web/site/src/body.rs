//! The content of a lesson page: its prose, with every directive replaced.

use crate::{
    book::Book,
    code,
    content::{Block, blocks, to_html},
    facts, island,
    lesson::{Card, Lesson},
    level_pages, lists,
    page::{link, pick},
    problem::Problem,
    recipe,
    sql::Statement,
};
use fencelab::wording::Lang;
use maud::{Markup, PreEscaped, html};

/// All directives, for error messages.
pub const DIRECTIVES: &str = "timeline, predict, quiz, level, sql, recipe, results, cards, lessons, questions, field, incidents";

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
    let missing = || {
        Problem::new(
            format!("there is no {name} `{argument}` in lesson.toml: add it, or correct the name"),
            format!("lesson.toml里没有叫{argument}的{name}：加上，或者改名字"),
        )
    };
    let id = &lesson.id;
    match (name, argument) {
        ("timeline", name) => {
            let text = lesson.timelines.get(name).ok_or_else(missing)?;
            island::chosen(lesson, name, text, lang)
        }
        ("predict", name) => {
            let item = lesson.predictions.get(name).ok_or_else(missing)?;
            Ok(island::prediction(id, item, lang))
        }
        ("quiz", name) => {
            let quiz = lesson.quizzes.get(name).ok_or_else(missing)?;
            Ok(island::quiz(id, quiz, lang))
        }
        ("level", name) => level_pages::in_lesson(name, lesson, book, lang),
        ("sql", name) => Ok(table(lesson.statements.get(name).ok_or_else(missing)?, lang)),
        ("recipe", name) => recipe::text(name, book, lang),
        ("results", system) => recipe::results(system, book, lang),
        ("cards", "") => Ok(cards(&lesson.cards, lang)),
        ("cards", "all") => Ok(all_cards(book, lang)),
        ("lessons", "") => Ok(lists::lessons(book, lang)),
        ("questions", "") => Ok(lists::questions(book, "questions/", lang)),
        ("field", "") => Ok(lists::notes(book, "field/", lang)),
        ("incidents", "") => Ok(lists::incidents(book, "incidents/", lang)),
        _ => Err(Problem::new(
            format!("there is no directive `{name} {argument}`; there are {DIRECTIVES}"),
            format!("没有“{name} {argument}”这个指令，可用的是{DIRECTIVES}"),
        )),
    }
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
