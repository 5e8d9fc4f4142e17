//! The playhead: the buttons that move it, and the state of every lane at its moment.

use super::{
    LabView, Screen,
    action::{Action, Direction},
    context::Context,
    model::Model,
};
use crate::ui::list::each;
use fencelab::{
    sim::{self, Moment},
    wording,
};
use fencelab_diagram::{
    story::{Lane, lanes_of},
    words::{self as diagram_words},
};
use yew::prelude::*;

/// The last event up to the playhead, and all events before it.
fn seen(model: &Model) -> (&[sim::Event], Option<&sim::Event>) {
    let events = &model.calm_story().run.events;
    let seen = model.stand.map_or(events.len(), |stand| stand.seen.min(events.len()));
    match events[..seen].split_last() {
        Some((last, before)) => (before, Some(last)),
        None => (&[], None),
    }
}

/// The speed of playback, and the state of every lane, compared with that before the last event.
pub(super) fn view(parts: &LabView) -> Html {
    let LabView { model, context, .. } = *parts;
    let (before, last) = seen(model);
    let time = model.stand.map_or_else(
        || diagram_words::words(context.lang).at_the_end.to_owned(),
        |it| it.at.to_string(),
    );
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
            <div class="fl-steps"><span class="fl-now">{ time }</span>{ speeds(parts) }</div>
            <ul class="fl-state">{ each(items) }</ul>
        </>
    }
}

/// One sentence per lane, and a note if there are too many.
fn lines(model: &Model, context: &Context, moment: &Moment) -> Vec<String> {
    let story = model.calm_story();
    let (timeline, cast, lang) = (story.timeline(), story.cast(), context.lang);
    let (lanes, lacks_lanes) = lanes_of(timeline, &story.run);
    let state = |lane| match lane {
        Lane::Lock(lock) => wording::lock_state(lock, moment, cast, lang),
        Lane::Client(client) => wording::client_state(client, moment, cast, lang),
        Lane::Row(store, row) => {
            let spec = &timeline.stores[store.index()];
            wording::row_state((store, row), spec, moment, cast, lang)
        }
    };
    let mut lines: Vec<String> =
        lanes.into_iter().map(|lane| story.with_uuids(state(lane))).collect();
    lines.extend(lacks_lanes.then(|| diagram_words::words(context.lang).only_a_part.to_owned()));
    lines
}

/// The playback speeds, in percent.
const SPEEDS: [u32; 4] = [50, 100, 200, 400];

fn speeds(parts: &LabView) -> Html {
    let (screen, setter) = (**parts.screen, parts.screen.setter());
    let choices = SPEEDS.into_iter().map(|speed| {
        let label = if speed == 50 { "½×".to_owned() } else { format!("{}×", speed / 100) };
        html! { <option key={speed} value={speed.to_string()} selected={speed == screen.speed}>{ label }</option> }
    });
    let onchange = Callback::from(move |event: Event| {
        let list = event.target_dyn_into::<web_sys::HtmlSelectElement>();
        if let Some(speed) = list.and_then(|list| list.value().parse().ok()) {
            setter.set(Screen { speed, ..screen });
        }
    });
    html! { <label class="fl-setting">{ parts.context.words().speed }<select {onchange}>{ each(choices) }</select></label> }
}

/// "Play", between the buttons for one step. Where there's little room, they have only their signs.
pub(super) fn player(parts: &LabView) -> Html {
    let (words, is_playing) = (parts.context.words(), parts.model.is_playing());
    let has_events = !parts.model.story.run.events.is_empty();
    let button = |name, label, action| {
        let onclick =
            parts.context.act.as_ref().map(|act| act.reform(move |_| Action::clone(&action)));
        html! {
            <button type="button" {name} aria-label={label} title={label} disabled={!has_events || onclick.is_none()} {onclick}>
                <span>{ label }</span>
            </button>
        }
    };
    html! {
        <div class="fl-player">
            { button("earlier", words.earlier, Action::Step(Direction::Back)) }
            { button("play", if is_playing { words.pause } else { words.play }, Action::Play(!is_playing)) }
            { button("later", words.later, Action::Step(Direction::On)) }
        </div>
    }
}
