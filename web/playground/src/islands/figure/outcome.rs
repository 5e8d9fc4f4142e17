//! The headline above the picture, and what a screen reader hears of a change.

use super::{FigureContext, steps::sentence_of};
use crate::ui::{list::each, phrases::in_phrases};
use fencelab::{sim::EventId, verdict::Impact, wording::Lang};
use fencelab_diagram::{
    controls::{Figure, steps},
    story::Revealed,
};
use yew::prelude::*;

pub(super) fn view(view: &FigureContext) -> Html {
    let figure = view.figure;
    let lang = view.props.lang;
    let has_verdict = is_finished(figure) && figure.new_denial(lang).is_none();
    let impact = if has_verdict { figure.impact() } else { Impact::Nothing };
    html! {
        <div class="fl-result">
            <p data-outcome={figure.story.headline.as_text()} data-impact={impact.as_text()}>
                { in_phrases(&headline(figure, lang)) }
            </p>
            <div aria-hidden="true">{ other_outcomes(figure, lang) }</div>
        </div>
    }
}

/// A reader who steps hears each step. While the story plays by itself, that would be too much to listen to.
pub(super) fn announcement(view: &FigureContext) -> String {
    let figure = view.figure;
    let lang = view.props.lang;
    let is_paused = figure.playing.is_some_and(|playing| playing.is_paused);
    match steps::current(figure) {
        Some(place) => format!("{} {}", sentence_of(view, place), headline(figure, lang)),
        None if is_paused => headline(figure, lang),
        None => figure.sentence(lang),
    }
}

/// Whether the picture shows the story to its end.
fn is_finished(figure: &Figure) -> bool {
    steps::is_at_end(figure) || figure.playing.is_none() && !figure.is_revealing()
}

/// The outcome or, until the story is finished, what has just happened.
fn headline(figure: &Figure, lang: Lang) -> String {
    if is_finished(figure) {
        return figure.sentence(lang);
    }
    let event = latest_event(figure).and_then(|id| figure.story.run.event(id));
    let sentence = event.map(|event| figure.story.event_sentence(event, lang));
    figure.story.capitalised(sentence.unwrap_or_default(), lang)
}

/// The event that an unfinished story has reached. A case tells of that in its own steps.
fn latest_event(figure: &Figure) -> Option<EventId> {
    match (figure.playing, figure.revealed) {
        (Some(playing), _) if figure.narration().steps.is_empty() => playing.about,
        (None, Some(Revealed::UpTo(event))) => Some(event),
        _ => None,
    }
}

/// All outcomes that dragging passes through. They're invisible, and keep room, so that a longer one moves nothing.
fn other_outcomes(figure: &Figure, lang: Lang) -> Html {
    let bands = figure.slider.bands(&figure.story, figure.end);
    each(bands.into_iter().map(|band| {
        let authors = figure.authors_sentence(band.outcome.as_text());
        let sentence = authors.unwrap_or_else(|| band.sentence(&figure.story, lang));
        html! { <p key={band.from.0}>{ in_phrases(&sentence) }</p> }
    }))
}
