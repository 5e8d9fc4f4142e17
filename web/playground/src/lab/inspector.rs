//! The selected stop as a sentence, its numbers as fields, its tools, and the values at which the outcome changes.

use super::{
    model::{Model, Notice},
    number::Number,
};
use crate::{
    draw::{
        action::{Action, Limit, Spot},
        context::{Context, Want},
        picture::{HandleId, Stop},
    },
    ui::{
        list::each,
        words::{handle_name, outcome_from},
    },
};
use fencelab::{edit::drag::Handle, time::Ms, wording};
use yew::prelude::*;

pub fn view(model: &Model, context: &Context) -> Html {
    html! {
        <>
            <p class="fl-notice">{ notice(model, context) }</p>
            <div class="fl-chosen-part">{ context.controls(|| chosen(model, context)) }</div>
        </>
    }
}

/// Why the last action failed or stopped at a limit.
fn notice(model: &Model, context: &Context) -> Html {
    let Some(notice) = model.notice else { return html! { <span /> } };
    let words = match notice {
        Notice::Stopped(kind, Limit::Least) => wording::limit::least(kind, context.lang),
        Notice::Stopped(_, Limit::Greatest) => wording::limit::greatest(context.lang),
        Notice::Follows | Notice::NoLine if model.picture.is_of_program() => {
            context.words().text_only
        }
        Notice::Follows => context.words().follows,
        Notice::NoLine => context.words().no_line,
    };
    html! { <span>{ words }</span> }
}

/// The selected stop, with its numbers.
fn chosen(model: &Model, context: &Context) -> Html {
    let stop = model.choice.stop.and_then(|id| model.picture.stop(id));
    let Some(stop) = stop else { return html! { <span /> } };
    let (picture, lang) = (&model.picture, context.lang);
    let event = stop.event.and_then(|id| picture.run.event(id));
    let sentence = match event {
        Some(event) => wording::event(event, picture.cast(), lang),
        None => wording::place(stop.lane.place(), picture.cast(), lang),
    };
    let event =
        html! { <p class="fl-chosen-event"><b>{ stop.at.to_string() }</b>{ " " }{ sentence }</p> };
    if picture.is_of_program() {
        return html! { <>{ event }<p class="fl-changes">{ context.words().one_run }</p></> };
    }
    let line = model.selected_line();
    let handles = picture.handles.iter().filter(|handle| Some(handle.line) == line);
    let fields = handles.map(|handle| field(model, context, handle));
    html! {
        <>
            { event }
            <div class="fl-fields" role="group" aria-label={context.words().numbers}>{ each(fields) }</div>
            <p class="fl-changes">{ changes(model, context) }</p>
            <div class="fl-does">{ tools(model, context, stop, line) }</div>
        </>
    }
}

/// Buttons for what can be done with the selected stop, without keyboard shortcuts or dragging.
fn tools(model: &Model, context: &Context, stop: &Stop, line: Option<u32>) -> Html {
    let words = context.words();
    let mut own = model.picture.timeline().lines.iter();
    let own = line.filter(|line| own.any(|it| it.number == *line));
    let button = |label: &'static str, enabled: bool, want: Want, action: Action| {
        let context = context.clone();
        let onclick = Callback::from(move |_: MouseEvent| {
            context.want.set(want);
            context.tell(action.clone());
        });
        let disabled = !enabled || !model.is_current();
        html! { <button type="button" {disabled} {onclick}>{ label }</button> }
    };
    let spot = Spot { lane: stop.lane, at: stop.at };
    html! {
        <>
            { button(words.add_here, true, Want::Menu, Action::Spot(Some(spot))) }
            { button(words.duplicate, own.is_some(), Want::Nothing, Action::Duplicate) }
            { button(words.delete, own.is_some(), Want::Nothing, Action::Delete) }
        </>
    }
}

fn field(model: &Model, context: &Context, handle: &Handle) -> Html {
    let (id, context_now) = (HandleId::of(handle), context.clone());
    let name =
        handle_name(handle.kind, handle.place, handle.line, model.picture.cast(), context.lang);
    let is_chosen = model.choice.handle() == Some(id);
    let key = format!("{}-{}", handle.kind.as_text(), handle.line);
    let give = Callback::from(move |value: Ms| context_now.tell(Action::Set(id, value)));
    html! {
        <Number {key} {name} {is_chosen} value={handle.value} min={handle.min}
            unit={context.words().seconds} disabled={!model.is_current()} {give} />
    }
}

/// The values at which the outcome changes, each with what it then is.
fn changes(model: &Model, context: &Context) -> String {
    let (words, flips) = (context.words(), &model.choice.flips);
    if model.choice.handle().is_none() || model.picture.has_goals() {
        return String::new();
    }
    if flips.is_empty() {
        let is_long = model.picture.is_long();
        return if is_long { words.no_flip_search } else { words.no_flip }.to_owned();
    }
    let mut text = words.changes_at.to_owned();
    for (place, flip) in flips.iter().enumerate() {
        let what = wording::outcome_in_short(flip.after, context.lang);
        if place > 0 {
            text += words.comma;
        }
        text += &outcome_from(flip.value, what, context.lang);
    }
    text
}
