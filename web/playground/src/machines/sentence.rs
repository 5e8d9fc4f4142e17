//! The sentence that says what has just happened. A screen reader hears it after each tap.

use super::{MachinesContext, words};
use crate::ui::phrases::in_phrases;
use fencelab::{
    ids::ClientId,
    say,
    sim::{Event, EventKind, Request},
    store::{Policy, Reason},
    time::Ms,
    verdict::{Impact, Property},
    wording,
};
use fencelab_diagram::{
    layout::text_width,
    story::{overwritten_write, policy, token_text, violation_by},
};
use yew::prelude::*;

/// A longer sentence gets smaller type, to fit its two lines on a phone.
const TWO_LINES_EMS: f64 = 46.0;

pub(super) fn view(view: &MachinesContext) -> Html {
    let props = view.props;
    let (sentence, impact) = match (&props.obstacle, view.step) {
        (Some(obstacle), _) => (obstacle.to_string(), Impact::Nothing),
        (None, Some(event)) => with_arrival(view, event),
        (None, None) => (without_event(view).to_owned(), Impact::Nothing),
    };
    let mut sentence = view.story.capitalised(sentence, props.lang);
    // Otherwise it would look as if the store had repaired its data.
    if view.step.is_some() && *view.switched_at.borrow() == Some(view.now) {
        sentence.insert_str(0, words(props.lang).replayed);
    }
    // With the time, a screen reader also tells the same sentence twice in a row.
    let time = format!("{}: ", view.story.spell(view.now));
    let is_long = text_width(&sentence, 1.0) > TWO_LINES_EMS;
    let live = if props.is_playing { "off" } else { "polite" };
    html! {
        <p class="fl-machine-sentence" aria-live={live} aria-atomic="true" data-impact={impact.as_text()}
            data-long={is_long.then_some("")} data-new={is_new(view).then_some("")}>
            <span class="fl-said">{ time }</span>
            <span>{ in_phrases(&sentence) }</span>
        </p>
    }
}

fn without_event(view: &MachinesContext) -> &'static str {
    let words = words(view.props.lang);
    if is_new(view) { words.nothing_yet } else { words.time_passes }
}

fn is_new(view: &MachinesContext) -> bool {
    view.story.timeline().lines.is_empty() && view.now == Ms::ZERO
}

/// A slow write may arrive in the very second of another step. The sentence then tells both.
fn with_arrival(view: &MachinesContext, step: &Event) -> (String, Impact) {
    let lang = view.props.lang;
    let (sentence, impact) = of_event(view, step);
    let mut of_now = view.past.iter().rev().take_while(|event| event.at == view.now);
    let arrival = of_now.find(|event| {
        matches!(event.kind, EventKind::WriteAccepted { .. } | EventKind::WriteRejected { .. })
    });
    let Some(arrival) =
        arrival.filter(|event| event.line != step.line && impact == Impact::Nothing)
    else {
        return (sentence, impact);
    };

    let (answer, impact) = of_event(view, arrival);
    let answer = view.story.capitalised(answer, lang);
    (say!(lang, zh: "{sentence}{answer}", en: "{sentence} {answer}"), impact)
}

fn of_event(view: &MachinesContext, event: &Event) -> (String, Impact) {
    let story = view.story;
    let lang = view.props.lang;
    let own = match &event.kind {
        EventKind::BeliefEnded { client, told: false, .. } if has_just_woken(view, *client) => {
            Some((words::wakes_too_late(&view.worker_name(*client), lang), Impact::Nothing))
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
        None => (plain_sentence(view, event), Impact::Nothing),
    }
}

fn has_just_woken(view: &MachinesContext, worker: ClientId) -> bool {
    let mut of_now = view.past.iter().rev().take_while(|event| event.at == view.now);
    of_now.any(|event| event.kind == EventKind::Resumed { client: worker })
}

/// The core's sentence. An author may have named the only lock after its service, which no worker gets.
fn plain_sentence(view: &MachinesContext, event: &Event) -> String {
    let lang = view.props.lang;
    let mut cast = view.story.cast().clone();
    if let [name] = &mut cast.locks[..] {
        words(lang).the_lock.clone_into(name);
    }
    if view.has_tokens {
        view.story.with_uuids(wording::event(event, &cast, lang))
    } else {
        wording::event_without_tokens(event, &cast, lang)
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
