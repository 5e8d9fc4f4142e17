//! The slides of a class, with what students see of its prose: headings, quotes, figures, questions.

use crate::{
    content::{
        book::Book,
        class::part,
        lesson::Lesson,
        prose::{Block, Directive, Placed, is_section, outermost, plain},
    },
    problem::Problem,
    render::{
        body, code, connections, island, markdown::Markdown, package::Medium, steps,
        workers::Workers,
    },
};
use fencelab::{say, wording::Lang};
use fencelab_playground::CaseStep;
use maud::{Html, html};
use pulldown_cmark::{Event, HeadingLevel, Tag};

struct Slide {
    /// The number of its part of the class. The title is part 0.
    part: usize,
    /// Its number within that part, from 1.
    number: usize,
    title: String,
    content: Vec<Html>,
    /// A slide has at most one figure, which `web/loader/teach/slide-figure.ts` reveals bit by bit.
    has_figure: bool,
}

impl Slide {
    fn first_of(part: usize, title: &str) -> Self {
        Self { part, number: 1, title: title.to_owned(), content: Vec::new(), has_figure: false }
    }

    /// The next slide of the same part. It takes the place of a slide that has only its heading.
    fn continued(&self, title: &str) -> Self {
        let is_replaced = self.part > 0 && self.content.is_empty();
        let number = if is_replaced { self.number } else { self.number + 1 };
        Self { number, ..Self::first_of(self.part, title) }
    }

    /// `#s3` leads to the third part, however many slides the earlier ones have.
    fn id(&self) -> String {
        match self.number {
            1 => format!("s{}", self.part),
            number => format!("s{}-{number}", self.part),
        }
    }
}

/// The slides: one with the title, and at least one for each part.
pub fn slides(class: &Lesson, book: &Book, lang: Lang) -> Result<Html, Problem> {
    let slides = split(class, book, lang)?;
    Ok(html! {
        div data-slides {
            @for (place, slide) in slides.iter().enumerate() {
                section id=(slide.id()) data-figure[slide.has_figure] {
                    @if place == 0 { h1 { (slide.title) } } @else { h2 { (slide.title) } }
                    @for shown in &slide.content { (shown) }
                    div.slide-buttons {
                        // The last slide may still have a figure to reveal.
                        @if let Some(next) = slides.get(place + 1).or(slide.has_figure.then_some(slide)) {
                            a.next href={ "#" (next.id()) } { (say!(lang, zh: "继续 →", en: "Next →")) }
                        }
                    }
                }
            }
        }
    })
}

fn split(class: &Lesson, book: &Book, lang: Lang) -> Result<Vec<Slide>, Problem> {
    let mut markdown = Markdown::new(&class.attachments, &[], lang);
    if class.cases(lang).next().is_some() {
        markdown.workers = Workers::of(class, lang);
    }

    let mut finished = Vec::new();
    let mut slide = Slide::first_of(0, class.title.in_lang(lang));
    for block in class.filled_prose(lang)? {
        match &block {
            Block::Directive(shown) => {
                if slide.has_figure {
                    let next = slide.continued(&slide.title);
                    finished.push(std::mem::replace(&mut slide, next));
                }
                let steps = steps::elsewhere(shown, class, lang)?;
                let content =
                    body::directive(shown, steps.clone(), class, book, Medium::Site, lang)?;
                slide.content.push(content);
                if let Some(result) = printed(shown, steps, class, lang)? {
                    slide.content.push(html! { div.printed { (result) } });
                    slide.content.extend(vote(shown, class, lang));
                    slide.has_figure = true;
                }
            }
            Block::Steps(_) | Block::Footnote(_) => {}
            Block::Markdown(events) => {
                for events in outermost(events) {
                    let (next, quote) = read_block(events, &slide);
                    match next {
                        Some(next) if next.id() == slide.id() => slide = next,
                        Some(next) => finished.push(std::mem::replace(&mut slide, next)),
                        None => {}
                    }
                    if !quote.is_empty() {
                        slide
                            .content
                            .push(html! { div.quote { (markdown.html(&on_slide(quote))) } });
                    }
                }
            }
        }
    }
    finished.push(slide);
    Ok(finished)
}

/// The slide that a block of Markdown starts, if any, and what students see of the block.
fn read_block<'a>(events: &'a [Placed], current: &Slide) -> (Option<Slide>, &'a [Placed]) {
    if is_section(events) {
        return (Some(Slide::first_of(current.part + 1, part(&plain(events)).title)), &[]);
    }
    let [(_, Event::Start(Tag::BlockQuote(_))), quote @ .., _] = events else { return (None, &[]) };
    match outermost(quote).next() {
        Some(heading @ [(_, Event::Start(Tag::Heading { level: HeadingLevel::H3, .. })), ..]) => {
            (Some(current.continued(plain(heading).trim())), &quote[heading.len()..])
        }
        _ => (None, quote),
    }
}

/// A figure with its result, for paper. The one on the screen may be anywhere in its story.
fn printed(
    directive: &Directive,
    steps: Vec<CaseStep>,
    class: &Lesson,
    lang: Lang,
) -> Result<Option<Html>, Problem> {
    if let Some(figure) = class.connections_of(directive) {
        let id = format!("fl-printed-{}", directive.line);
        let story = class.story(directive, lang)?.choices;
        return island::printed_connections(connections::data(figure, id, story, steps, lang))
            .map(Some);
    }
    let Some((name, text)) = class.timeline_of(directive, lang) else { return Ok(None) };
    island::printed_case(name, text, class.setup(name, text, lang)?, steps, lang).map(Some)
}

/// A prediction's question again, with the right answer and the letter that the room knows it by.
fn vote(directive: &Directive, class: &Lesson, lang: Lang) -> Option<Html> {
    let item =
        class.predictions.get(&directive.argument).filter(|_| directive.name == "predict")?;
    let question = item.in_lang(lang);
    let (letter, right) =
        ('a'..='z').zip(question.choices()).find(|(_, choice)| question.is_right(choice))?;
    Some(html! {
        p.vote {
            // For paper. On the screen, the quiz shows its own question.
            span { (code::inline(&question.stem)) }
            strong { (say!(lang, zh: "答案：", en: "Answer: ")) (letter) ") " (code::inline(&right.text)) }
        }
    })
}

/// A quote without footnotes, which are for the teacher, and without anchors, which are the slides' own.
fn on_slide(quote: &[Placed]) -> Vec<Placed> {
    let mut events = quote.to_vec();
    events.retain(|it| !matches!(it.1, Event::FootnoteReference(_)));
    for (_, event) in &mut events {
        if let Event::Start(Tag::Heading { id, .. }) = event {
            *id = None;
        }
    }
    events
}
