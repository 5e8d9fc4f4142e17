//! The slides of a class, with what students see of its prose: headings, quotes, figures, questions.

use crate::{
    content::{
        book::Book,
        class::part,
        facts,
        lesson::Lesson,
        prose::{Block, blocks},
    },
    render::{body::directive, lang::pick, markdown::to_html},
};
use fencelab::wording::Lang;
use maud::{Markup, PreEscaped, html};

/// The slides: one with the title, and one for each part.
pub fn slides(class: &Lesson, book: &Book, lang: Lang) -> Result<Markup, String> {
    let mut slides = vec![html! { h1 { (class.title.in_lang(lang)) } }];
    for block in blocks(class.prose(lang).1) {
        let text = match block {
            Block::Directive { name, argument, .. } => {
                add(&mut slides, &directive(&name, &argument, class, book, lang)?);
                continue;
            }
            Block::Prose { text, .. } => facts::fill(&text, &class.timelines, lang)?,
        };
        for paragraph in text.split("\n\n").map(str::trim) {
            if let Some(heading) = paragraph.strip_prefix("## ") {
                slides.push(html! { h2 { (part(heading).title) } });
            } else if paragraph.starts_with('>') {
                let lines = paragraph.lines().map(|line| line.trim_start_matches('>').trim_start());
                let quote = lines.collect::<Vec<_>>().join("\n");
                add(&mut slides, &html! { div.quote { (PreEscaped(to_html(&quote, &mut 0))) } });
            }
        }
    }
    let last = slides.len() - 1;
    Ok(html! {
        div data-slides {
            @for (place, slide) in slides.iter().enumerate() {
                section id={ "s" (place) } {
                    (slide)
                    @if place < last {
                        a.next href={ "#s" (place + 1) } { (pick(lang, "下一页 →", "Next →")) }
                    }
                }
            }
        }
    })
}

/// Adds something to the last slide.
fn add(slides: &mut [Markup], shown: &Markup) {
    if let Some(slide) = slides.last_mut() {
        slide.0 += &shown.0;
    }
}
