//! The state at the playhead: playback buttons, the last event, and the state of every lane.

use super::model::Model;
use crate::{
    draw::{
        action::{Action, Direction},
        context::Context,
        layout::{Lane, lanes_of},
    },
    ui::{list::each, words::only_a_part},
};
use fencelab::{
    sim::{self, Moment},
    wording,
};
use yew::prelude::*;

/// The last event up to the playhead, and all events before it.
fn seen(model: &Model) -> (&[sim::Event], Option<&sim::Event>) {
    let events = &model.calm_picture().run.events;
    let seen = model.stand.map_or(events.len(), |stand| stand.seen.min(events.len()));
    match events[..seen].split_last() {
        Some((last, before)) => (before, Some(last)),
        None => (&[], None),
    }
}

/// The playback buttons, the last event as a sentence, and the state of every lane, compared with that before the
/// event.
pub fn view(model: &Model, context: &Context, speed: &UseStateHandle<u32>) -> Html {
    let words = context.words();
    let (before, last) = seen(model);
    let time = model.stand.map_or_else(|| words.at_the_end.to_owned(), |it| it.at.to_string());
    let said = last.map(|event| wording::event(event, model.calm_picture().cast(), context.lang));
    let before = Moment::after(before);
    let mut now = before.clone();
    if let Some(event) = last {
        now.apply(event);
    }
    // At the end, no event is the latest, so there's nothing to compare.
    let before = model.stand.map(|_| lines(model, context, &before)).unwrap_or_default();
    let items = lines(model, context, &now).into_iter().enumerate().map(|(key, line)| {
        let old = before.get(key).filter(|old| **old != line);
        html! {
            <li {key} class={old.map(|_| "fl-changed")}>
                { line }
                <s class={if old.is_some() { "" } else { "fl-hidden" }}>{ old.cloned().unwrap_or_default() }</s>
            </li>
        }
    });
    html! {
        <>
            <div class="fl-steps">{ steps(model, context, speed) }<span class="fl-now">{ time }</span></div>
            <p class="fl-last"><b>{ words.last_event }</b>{ " " }{ said.unwrap_or_default() }</p>
            <ul class="fl-state">{ each(items) }</ul>
        </>
    }
}

/// One sentence per lane, and a note if there are too many.
fn lines(model: &Model, context: &Context, moment: &Moment) -> Vec<String> {
    let picture = model.calm_picture();
    let (timeline, cast, lang) = (picture.timeline(), picture.cast(), context.lang);
    let (lanes, lacks_lanes) = lanes_of(timeline, &picture.run);
    let state = |lane| match lane {
        Lane::Lock(lock) => wording::lock_state(lock, moment, cast, lang),
        Lane::Client(client) => wording::client_state(client, moment, cast, lang),
        Lane::Row(store, row) => {
            let spec = &timeline.stores[store.index()];
            wording::row_state((store, row), spec, moment, cast, lang)
        }
    };
    let mut lines: Vec<String> = lanes.into_iter().map(state).collect();
    lines.extend(lacks_lanes.then(|| only_a_part(context.lang).to_owned()));
    lines
}

/// The playback speeds, in percent.
const SPEEDS: [u32; 4] = [50, 100, 200, 400];

/// The playback buttons.
fn steps(model: &Model, context: &Context, speed: &UseStateHandle<u32>) -> Html {
    let words = context.words();
    let button = |label: &'static str, action: Action| {
        let context = context.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            // Whoever takes a step wants to look at it.
            if matches!(action, Action::Step(_)) {
                context.tell(Action::Play(false));
            }
            context.tell(action.clone());
        });
        html! { <button type="button" {onclick}>{ label }</button> }
    };
    let play = if model.playing { words.pause } else { words.play };
    let choices = SPEEDS.into_iter().map(|it| {
        let label = if it == 50 { "½×".to_owned() } else { format!("{}×", it / 100) };
        html! { <option key={it} value={it.to_string()} selected={it == **speed}>{ label }</option> }
    });
    let setter = speed.setter();
    let onchange = Callback::from(move |event: Event| {
        let list = event.target_dyn_into::<web_sys::HtmlSelectElement>();
        if let Some(speed) = list.and_then(|list| list.value().parse().ok()) {
            setter.set(speed);
        }
    });
    html! {
        <>
            { button(words.earlier, Action::Step(Direction::Back)) }
            { button(words.later, Action::Step(Direction::On)) }
            { button(play, Action::Play(!model.playing)) }
            <select aria-label={words.speed} {onchange}>{ each(choices) }</select>
            { button(words.to_the_end, Action::Stand(None)) }
        </>
    }
}
