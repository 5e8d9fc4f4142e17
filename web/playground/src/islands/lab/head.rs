//! What stands above the picture: how the run ends or, at the playhead, what has just happened.

use super::{LabView, action::Action, context::Context, model::Model, text::is_other_code};
use crate::ui::{phrases::in_phrases, spans::with_code, words::picture_is_old};
use fencelab::verdict::Impact;
use yew::prelude::*;

/// What to say about the run, and how bad that is. A text with a mistake has no verdict, and one good run of a program
/// mustn't look like a proof.
pub(super) fn outcome(model: &Model, context: &Context) -> (String, Impact) {
    let (words, story) = (context.words(), &model.story);
    if let Some(error) = model.document.errors().next() {
        let why = if is_other_code(&model.document) {
            words.other_code.to_owned()
        } else {
            picture_is_old(error.line, context.lang)
        };
        return (why, Impact::Nothing);
    }

    let (sentence, impact) = (story.sentence(context.lang), story.run.outcome.impact());
    let in_turn = if story.cast().clients.len() > 1 { words.in_turn } else { "" };
    match impact {
        _ if model.has_no_steps() => (words.no_steps.to_owned(), Impact::Nothing),
        _ if !story.is_of_other_text() || model.example.is_some() => (sentence, story.impact()),
        Impact::Fine | Impact::Blocked if !model.is_proved => {
            ([in_turn, words.unproved].concat(), Impact::Nothing)
        }
        _ => ([in_turn, &sentence].concat(), impact),
    }
}

pub(super) fn view(parts: &LabView, outcome: &str, impact: Impact) -> Html {
    let (model, words) = (parts.model, parts.context.words());
    let proved = match impact {
        Impact::Harm => words.proved_despite_harm,
        _ if model.has_open_pause() => words.proved_so_far,
        Impact::Risk => words.proved_despite_risk,
        _ => words.proved,
    };
    html! {
        <div class="fl-head">
            <p class="fl-proved" hidden={!model.is_proved}>{ proved }</p>
            <div class="fl-shown-example">{ example(parts) }</div>
            <p class="fl-headline" hidden={model.stand.is_some() && model.is_current()} data-outcome={model.story.run.outcome.as_text()}
                data-impact={impact.as_text()}>{ in_phrases(outcome) }</p>
            <div class="fl-last">{ last_event(parts) }</div>
        </div>
    }
}

/// Says that the picture isn't the text's own run, and leads back to that.
fn example(parts: &LabView) -> Option<Html> {
    let (example, words) = (parts.model.example.as_ref()?, parts.context.words());
    let way_back =
        if parts.model.document.is_program() { words.show_in_turn } else { words.leave_example };
    Some(html! {
        <>
            <p>{ with_code(&example.title) }</p>
            { parts.button("leave", way_back, Some(Action::LeaveExample)) }
        </>
    })
}

fn last_event(parts: &LabView) -> Option<Html> {
    let LabView { model, context, .. } = *parts;
    let stand = model.stand.filter(|_| model.is_current())?;
    let sentence = model.last_event().map(|event| match model.story.captions.text_at(event.id) {
        Some(caption) => caption.to_owned(),
        None => model.story.event_sentence(event, context.lang),
    });
    let at = model.last_event().map_or(stand.at, |event| event.at);
    Some(html! {
        <>
            <p><b>{ at.to_string() }</b>{ " " }{ sentence.unwrap_or_default() }</p>
            { parts.button("end", context.words().to_the_end, Some(Action::Stand(None))) }
        </>
    })
}
