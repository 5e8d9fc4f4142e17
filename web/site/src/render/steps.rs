//! Renders the steps of a case for its figure.

use crate::{
    content::{
        lesson::Lesson,
        prose::{Block, Directive, Placed, outermost, plain},
    },
    problem::Problem,
    render::{markdown::Markdown, workers::Workers},
};
use fencelab::wording::Lang;
use fencelab_playground::CaseStep;
use maud::{Html, html};
use pulldown_cmark::{Event, Tag, TagEnd};

/// The steps of a directive on its lesson's page. `next` is the block after it.
///
/// # Errors
/// As [`Lesson::step_events`].
pub fn on_page(
    directive: &Directive,
    next: Option<&Block>,
    lesson: &Lesson,
    markdown: &mut Markdown<'_>,
    lang: Lang,
) -> Result<Vec<CaseStep>, Problem> {
    let Some(Block::Steps(items)) = next else { return Ok(Vec::new()) };
    let events = lesson.step_events(directive, lang)?;
    let steps = outermost(items).zip(events).map(|(item, event)| {
        let content = &item[1..item.len() - 1];
        let sentences = html! { div.fl-case-text { (markdown.html(content)) } };
        CaseStep {
            event,
            content: yew::Html::from_html_unchecked(sentences.into_string().into()),
            text: plain(content).trim().to_owned(),
        }
    });
    Ok(steps.collect())
}

/// The steps of a directive on a slide or in a frame, where the lesson's links, pictures and footnotes lead nowhere.
///
/// # Errors
/// When a fact can't be filled in, or the run doesn't bear out a step.
pub fn elsewhere(
    directive: &Directive,
    lesson: &Lesson,
    lang: Lang,
) -> Result<Vec<CaseStep>, Problem> {
    if directive.steps.is_empty() {
        return Ok(Vec::new());
    }
    let blocks = lesson.filled_prose(lang)?;
    let mut rest = blocks
        .iter()
        .skip_while(|block| !matches!(block, Block::Directive(own) if own == directive));
    let items = rest.nth(1).map(|items| Block::Steps(without_references(items.events())));

    let mut markdown = Markdown::new(&lesson.attachments, &[], lang);
    markdown.workers = Workers::of(lesson, lang);
    on_page(directive, items.as_ref(), lesson, &mut markdown, lang)
}

/// The steps without their figure.
pub fn plain_list(steps: &[CaseStep]) -> Html {
    html! {
        ol {
            @for step in steps {
                li data-event=(step.event) { @if let yew::Html::VRaw(sentences) = &step.content { (Html::from_already_escaped(sentences.html.to_string())) } }
            }
        }
    }
}

fn without_references(events: &[Placed]) -> Vec<Placed> {
    let mut events = events.to_vec();
    events.retain(|(_, event)| {
        !matches!(
            event,
            Event::FootnoteReference(_)
                | Event::Start(Tag::Link { .. } | Tag::Image { .. })
                | Event::End(TagEnd::Link | TagEnd::Image)
        )
    });
    events
}
