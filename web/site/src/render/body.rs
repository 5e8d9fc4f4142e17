//! The content of a lesson page: its prose, with every directive replaced.

use crate::{
    content::{
        book::{Author, Book},
        directive::{Shown, resolve},
        lesson::{Card, Lesson},
        level,
        prose::{Block, Directive, Placed, Prose, is_section, outermost, starts_section},
    },
    problem::Problem,
    render::{
        asides::Asides,
        code, comparison, connections, course, island, island_data, lesson_list, lists,
        markdown::{Markdown, in_phrases},
        package::{self, Medium},
        page::link,
        recipe, sections, statement, steps,
        workers::Workers,
    },
};
use fencelab::{pick, wording::Lang};
use fencelab_playground::{CaseStep, FigureProps};
use maud::{Html, html};

/// Title, short version, prose and islands, sources.
pub fn body(lesson: &Lesson, book: &Book, medium: Medium<'_>, lang: Lang) -> Result<Html, Problem> {
    let prose = lesson.prose(lang);
    let mut blocks = lesson.filled_prose(lang)?;
    // An author's paragraph may say more than where the review page is, so it stays.
    if medium != Medium::Site && book.author == Author::Project {
        package::remove_review(&mut blocks);
    }

    let is_in_course = book.course().any(|own| std::ptr::eq(own, lesson));
    // Only the course cites so much that its links would lead the reader away.
    let cites = book.author == Author::Project && is_in_course;
    let own_footnotes = blocks.iter().filter(|block| matches!(block, Block::Footnote(_))).count();
    let mut markdown = Markdown::new(&lesson.attachments, &prose.headings, lang);
    markdown.medium = medium;
    markdown.asides = Asides::new(&book.terms, cites.then_some(own_footnotes + 1));
    // Without a case, an author's "A" and "B" may be anything.
    if cites
        || lesson.cases(lang).next().is_some()
        || book.author == Author::Project && lesson.is_front()
    {
        markdown.workers = Workers::of(lesson, lang);
    }
    let is_class = book.class.as_ref().is_some_and(|class| std::ptr::eq(class, lesson));
    let mut sections = vec![Section::default()];
    let mut footnotes = Vec::new();
    for (place, block) in blocks.iter().enumerate() {
        match block {
            Block::Markdown(events) => {
                let before =
                    blocks[..place].iter().rfind(|block| !matches!(block, Block::Steps(_)));
                // The text below a class's guess is for the teacher, so it isn't covered.
                let length = if is_class && before.is_some() {
                    0
                } else {
                    lead_length(events, before, lesson, lang)
                };
                let (lead, rest) = events.split_at(length);
                let lead = lead_text(lead, before, prose, &mut markdown, lang);
                append(&mut sections, lead);
                append_prose(&mut sections, rest, prose, &mut markdown);
            }
            Block::Directive(it) => {
                if is_opening_guess(it, prose) {
                    let title = pick!(lang, zh: "先动手", en: "Try it first");
                    append(&mut sections, html! { h2.fl-said { (title) } });
                }
                let steps = steps::on_page(it, blocks.get(place + 1), lesson, &mut markdown, lang)?;
                append(&mut sections, directive(it, steps, lesson, book, medium, lang)?);
            }
            Block::Steps(_) => {}
            Block::Footnote(events) => footnotes.push(events.as_slice()),
        }
    }
    // In a footnote, a link is what the reader came for.
    let asides = std::mem::take(&mut markdown.asides);
    Ok(html! {
        h1 { (in_phrases(lesson.title.in_lang(lang))) }
        @if lesson.minutes > 0 && !lesson.is_self_test {
            p.minutes { (pick!(lang, zh: "约", en: "about ")) (lesson.minutes) (pick!(lang, zh: "分钟", en: " minutes")) }
        }
        @if is_in_course && medium == Medium::Site { (sections::list(lesson, lang)) }
        (joined(&sections))
        (moved_levels(lesson, book, medium, lang))
        (moved_questions(lesson, book, medium, lang))
        (island_data::spare_questions(lesson, book, lang))
        @if !footnotes.is_empty() { (markdown.footnotes(&footnotes)) }
        (asides.lists(lang))
        @if !lesson.sources.is_empty() {
            h2 { (pick!(lang, zh: "出处", en: "Sources")) }
            ul { @for source in &lesson.sources { li { (link(&source.url, &source.name, medium)) } } }
        }
    })
}

/// A link to a level that has left the lesson finds the way to that level's own page. Other readers don't see this.
fn moved_levels(lesson: &Lesson, book: &Book, medium: Medium<'_>, lang: Lang) -> Html {
    html! {
        @for filed in level::former_of(lesson, &book.levels, lang) {
            p.moved-level id={ "Level-" (filed.id()) } {
                (pick!(lang, zh: "这一关已经移到了单独的页面：", en: "This level now has a page of its own: "))
                (medium.link(&format!("../{}", filed.path()), filed.title().in_lang(lang)))
            }
        }
    }
}

/// The same for questions and predictions. Each has a page for frames, which also works by itself.
fn moved_questions(lesson: &Lesson, book: &Book, medium: Medium<'_>, lang: Lang) -> Html {
    let own_page = book.prose().find(|(_, page)| std::ptr::eq(*page, lesson));
    let root = "../".repeat(own_page.map_or(0, |(path, _)| path.matches('/').count()));

    let guesses = lesson.prose(lang).shown("predict");
    let shown: Vec<&str> = lesson.asked().map(|item| item.id.as_str()).chain(guesses).collect();
    let questions = lesson.items().map(|item| (&item.id, ""));
    let predictions = lesson.former_predictions.iter().map(|id| (id, "predict-"));
    let moved = questions.chain(predictions).filter(|(id, _)| !shown.contains(&id.as_str()));
    let text = pick!(lang,
        zh: "你要找的那道题已经移到了单独的页面 →",
        en: "The question that you're looking for now has a page of its own →",
    );
    html! {
        @for (id, prefix) in moved {
            p.moved-question id={ "fl-" (lesson.id) "-" (id) "-stem" } {
                (medium.link(&format!("{root}embed/{}/{prefix}{id}/", lesson.id), text))
            }
        }
    }
}

/// A question's title is a third-level heading. Above the first section, screen readers need a second-level one before it.
fn is_opening_guess(directive: &Directive, prose: &Prose) -> bool {
    directive.name == "predict"
        && prose.headings.iter().all(|heading| heading.line > directive.line)
}

/// What stands between two `##` headings.
#[derive(Default)]
struct Section {
    /// Its heading, if it's covered.
    cover: Option<Html>,
    parts: Vec<Html>,
}

fn append(sections: &mut [Section], part: Html) {
    if let Some(last) = sections.last_mut() {
        last.parts.push(part);
    }
}

fn append_prose(
    sections: &mut Vec<Section>,
    events: &[Placed],
    prose: &Prose,
    markdown: &mut Markdown<'_>,
) {
    for part in outermost(events) {
        let html = markdown.html(part);
        if prose.covers(part) {
            sections.push(Section { cover: Some(html), parts: Vec::new() });
        } else if starts_section(part) {
            sections.push(Section { cover: None, parts: vec![html] });
        } else {
            append(sections, html);
        }
    }
}

fn joined(sections: &[Section]) -> Html {
    html! {
        @for Section { cover, parts } in sections {
            @if let Some(heading) = cover {
                details.covered { summary { (heading) } @for part in parts { (part) } }
            } @else {
                @for part in parts { (part) }
            }
        }
    }
}

fn as_guess(block: &Block) -> Option<&Directive> {
    match block {
        Block::Directive(directive) if directive.name == "predict" => Some(directive),
        _ => None,
    }
}

/// How many of these events come before the next heading or, after a guess, before the one that its author named.
fn lead_length(events: &[Placed], before: Option<&Block>, lesson: &Lesson, lang: Lang) -> usize {
    let guess = before.and_then(as_guess);
    if let Some(end) = guess.and_then(|guess| lesson.end_of_cover(guess, lang)) {
        let parts = outermost(events).take_while(|part| part[0].0 < end.line);
        return parts.map(<[_]>::len).sum();
    }
    // Only a heading ends the short version, or the explanation of a guess.
    let is_covered = events.first().is_some_and(|(line, _)| lesson.prose(lang).is_covered(*line));
    let is_lead_over = if is_covered { starts_section } else { is_section };
    outermost(events).take_while(|part| !is_lead_over(part)).map(<[_]>::len).sum()
}

/// The text at the start of the page, or right after a directive.
fn lead_text(
    events: &[Placed],
    before: Option<&Block>,
    prose: &Prose,
    markdown: &mut Markdown<'_>,
    lang: Lang,
) -> Html {
    match before {
        _ if events.is_empty() => html! {},
        // The text above the first heading is the short version.
        None => html! { div.short { (markdown.html(events)) } },
        // The text below a guess explains its answer, so the style sheet covers it until then.
        Some(block) if as_guess(block).is_some() => {
            let mut sections = vec![Section::default()];
            append_prose(&mut sections, events, prose, markdown);
            let label = pick!(lang,
                zh: "猜过或跳过之后，这里会显示解释",
                en: "Guess or skip to see the explanation",
            );
            html! {
                div.after-guess { (joined(&sections)) }
                div.guess-cover data-cover=(label) {}
            }
        }
        Some(_) => markdown.html(events),
    }
}

/// What a directive puts in.
pub fn directive(
    directive: &Directive,
    steps: Vec<CaseStep>,
    lesson: &Lesson,
    book: &Book,
    medium: Medium<'_>,
    lang: Lang,
) -> Result<Html, Problem> {
    let shown = resolve(directive, lesson, book, lang)
        .map_err(|why| why.at(lesson.prose(lang).place(directive.line)))?;
    let id = &lesson.id;
    Ok(match shown {
        Shown::Timeline { name, text } => {
            let setup = island_data::placed(lesson.setup(name, text, lang)?, lesson, book);
            island::figure(FigureProps::new(id, name, text, setup, lang).with_steps(steps))?
        }
        Shown::Prediction(item) => island::prediction(lesson, item, &steps, book, lang)?,
        Shown::Quiz(quiz) => island::quiz(lesson, quiz, book, lang)?,
        Shown::Level(filed) => island::level(Some(id), filed, book, lang)?,
        Shown::Interview(interview) => island::interview(id, interview, lang)?,
        Shown::Sql(executed) => statement::to_try(executed, directive.line, lang),
        Shown::Connections(figure) => {
            let story = lesson.story(directive, lang)?.choices;
            let data = connections::data(
                figure,
                format!("fl-connections-{}", directive.line),
                story,
                steps,
                lang,
            );
            island::connections(&directive.argument, data, lang)?
        }
        Shown::Recipe(recipe) => recipe::text(&recipe, medium, lang),
        Shown::Results(results) => recipe::results(&results, lang),
        Shown::Cards => cards(&lesson.cards, lang),
        Shown::AllCards => all_cards(book, lang),
        Shown::Start => course::start(book, lang),
        Shown::Lessons => lesson_list::list(book, lang),
        Shown::Questions => lists::questions(book, "questions/", lang),
        Shown::Field => comparison::table(book, "field/", lang),
        Shown::Incidents => lists::incidents(book, "incidents/", lang),
    })
}

/// Cards, with their answers folded away.
fn cards(cards: &[Card], lang: Lang) -> Html {
    html! {
        div.cards {
            @for card in cards {
                details {
                    summary { (code::inline(card.front.in_lang(lang))) }
                    p { (code::inline(card.back.in_lang(lang))) }
                }
            }
        }
    }
}

fn all_cards(book: &Book, lang: Lang) -> Html {
    html! {
        @for lesson in book.lessons.iter().filter(|lesson| !lesson.cards.is_empty()) {
            h3 { (lesson.title.in_lang(lang)) }
            (cards(&lesson.cards, lang))
        }
    }
}
