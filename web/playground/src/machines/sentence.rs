//! The sentence that says what has just happened. A screen reader hears it after each tap.

use super::{MachinesContext, words};
use crate::ui::phrases::in_phrases;
use fencelab::{
    sim::{Event, EventKind, Request},
    store::{Policy, Reason},
    verdict::{Impact, Property},
    wording,
};
use fencelab_diagram::story::{overwritten_write, policy, token_text, violation_by};
use yew::prelude::*;

pub(super) fn view(view: &MachinesContext) -> Html {
    let props = view.props;
    let (sentence, impact) = match (&props.obstacle, view.step) {
        (Some(obstacle), _) => (obstacle.to_string(), Impact::Nothing),
        (None, Some(event)) => of_event(view, event),
        (None, None) => (without_event(view).to_owned(), Impact::Nothing),
    };
    let mut sentence = view.story.capitalised(sentence, props.lang);
    // Otherwise it would look as if the store had repaired its data.
    if view.step.is_some() && *view.switched_at.borrow() == Some(view.now) {
        sentence.insert_str(0, words(props.lang).replayed);
    }
    // With the time, a screen reader also tells the same sentence twice in a row.
    let time = format!("{}: ", view.story.spell(view.now));
    let live = if props.is_playing { "off" } else { "polite" };
    html! {
        <p class="fl-machine-sentence" aria-live={live} aria-atomic="true" data-impact={impact.as_text()}>
            <span class="fl-said">{ time }</span>
            <span>{ in_phrases(&sentence) }</span>
        </p>
    }
}

fn without_event(view: &MachinesContext) -> &'static str {
    let words = words(view.props.lang);
    if view.story.timeline().lines.is_empty() { words.nothing_yet } else { words.time_passes }
}

fn of_event(view: &MachinesContext, event: &Event) -> (String, Impact) {
    let story = view.story;
    let lang = view.props.lang;
    let own = match &event.kind {
        // The core's sentence tells when the pause ends, which is up to the reader here.
        EventKind::Paused { client, .. } => {
            Some((words::is_paused(&view.worker_name(*client), lang), Impact::Nothing))
        }
        EventKind::WriteAccepted { request } => of_bad_write(view, event, request),
        EventKind::WriteRejected { request, reason: Reason::Stale { seen } } => {
            request.token.map(|token| {
                let [token, seen] = [token, *seen].map(|token| token_text(token, story.timeline()));
                let store = story.cast().store(request.store).to_string();
                let sentence =
                    words::too_low(&store, &view.worker_name(request.client), &token, &seen, lang);
                let is_holder =
                    violation_by(&story.run, event, Property::RightfulHolderRefused).is_some();
                (sentence, if is_holder { Impact::Harm } else { Impact::Blocked })
            })
        }
        _ => None,
    };

    let is_worst =
        story.headline.events.last() == Some(&event.id) && story.impact() == Impact::Harm;
    match own {
        Some((sentence, Impact::Harm)) => (sentence, Impact::Harm),
        _ if is_worst => (story.sentence(lang), Impact::Harm),
        Some(own) => own,
        None if view.has_tokens => (story.event_sentence(event, lang), Impact::Nothing),
        None => (wording::event_without_tokens(event, story.cast(), lang), Impact::Nothing),
    }
}

/// The sentence for an accepted write that replaces a newer one, or that no lease covers.
fn of_bad_write(
    view: &MachinesContext,
    event: &Event,
    write: &Request,
) -> Option<(String, Impact)> {
    let story = view.story;
    let lang = view.props.lang;
    let worker = view.worker_name(write.client);
    let value = story.cast().value(write.value);
    if let Some(lost) = overwritten_write(&story.run, event) {
        let lost_value = story.cast().value(lost.value);
        let sentence =
            words::overwrites(&worker, &value, &view.worker_name(lost.client), &lost_value, lang);
        return Some((sentence, Impact::Harm));
    }

    violation_by(&story.run, event, Property::NonHolderWriteAccepted)?;
    let store = story.cast().store(write.store).to_string();
    let compares_tokens =
        matches!(policy(story.timeline(), write.store), Policy::Greater | Policy::GreaterOrEqual);
    let has_regressed = violation_by(&story.run, event, Property::TokensRegressed).is_some();
    let sentence = match write.token.filter(|_| compares_tokens && !has_regressed) {
        Some(token) => {
            words::let_in_by_fence(&store, &worker, &token_text(token, story.timeline()), lang)
        }
        None => words::let_in(&store, &worker, &value, lang),
    };
    Some((sentence, Impact::Risk))
}
