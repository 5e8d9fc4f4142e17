//! The selected stop as a sentence, its numbers as fields, its tools, and the values at which the outcome changes.

use super::{moved, number::Number};
use crate::{
    islands::lab::{
        LabView,
        action::{Action, Limit},
        context::Context,
        model::{Model, Notice},
    },
    ui::{list::each, words::outcome_from},
};
use fencelab::{
    edit::drag::{Handle, HandleKind},
    time::Ms,
    wording,
};
use fencelab_diagram::{
    story::{HandleId, Story},
    words::handle_name,
};
use yew::prelude::*;

pub fn view(parts: &LabView) -> Html {
    let LabView { model, context, .. } = *parts;
    html! {
        <>
            <div class="fl-chosen-part">{ chosen(parts) }</div>
            { moved::view(parts) }
            <p class="fl-notice">{ notice(model, context) }</p>
        </>
    }
}

/// Why the last action failed or stopped at a limit.
fn notice(model: &Model, context: &Context) -> Html {
    let Some(notice) = model.notice else { return html! { <span /> } };
    let words = match notice {
        Notice::Stopped(kind, Limit::Least) => wording::limit::least(kind, context.lang),
        Notice::Stopped(_, Limit::Greatest) => wording::limit::greatest(context.lang),
        Notice::Follows | Notice::NoLine if model.story.is_of_other_text() => {
            context.words().text_only
        }
        Notice::Follows => context.words().follows,
        Notice::NoLine => context.words().no_line,
    };
    html! { <span>{ words }</span> }
}

/// The selected stop, with its numbers.
fn chosen(parts: &LabView) -> Html {
    let LabView { model, context, .. } = *parts;
    let (story, words) = (&model.story, context.words());
    if story.is_of_other_text() {
        return html! { <p class="fl-changes" hidden={model.is_exploring}>{ words.one_run }</p> };
    }
    let Some(stop) = model.slider.stop.and_then(|id| story.stop(id)) else {
        return html! { <span /> };
    };
    let sentence = match stop.event.and_then(|id| story.run.event(id)) {
        Some(event) => story.event_sentence(event, context.lang),
        None => wording::place(stop.lane.place(), story.cast(), context.lang),
    };
    let line = model.selected_line();
    let handles = story.handles.iter().filter(|handle| Some(handle.line) == line);
    let fields = handles.map(|handle| field(model, context, handle)).chain(lease_field(parts));
    let has_line =
        model.is_current() && story.timeline().lines.iter().any(|own| Some(own.number) == line);
    html! {
        <>
            <p class="fl-chosen-event"><b>{ parts.layout.spell(stop.at) }</b>{ " " }{ sentence }</p>
            <div class="fl-does">
                { parts.button("duplicate", words.duplicate, has_line.then_some(Action::Duplicate)) }
                { parts.button("delete", words.delete, has_line.then_some(Action::Delete)) }
            </div>
            <div class="fl-fields" role="group" aria-label={words.numbers}>{ each(fields) }</div>
        </>
    }
}

/// The field for the lease, if the story has just one lock. Most readers change the lease, so it's shown with every step.
/// A new value keeps the step selected, so that no field moves.
fn lease_field(LabView { model, context, .. }: &LabView) -> Option<Html> {
    let [lock] = &model.story.timeline().locks[..] else { return None };
    let lease = *lease_handle(&model.story, lock.line)?;
    let action = move |length: Ms| Action::SetUnselected(lease.into(), length);
    (model.selected_line() != Some(lease.line)).then(|| number(model, context, &lease, action))
}

/// The handle at the end of the lease of the lock that's declared on this line. A lock that's never granted has none.
pub fn lease_handle(story: &Story, lock_line: u32) -> Option<&Handle> {
    story.handle(HandleId { kind: HandleKind::LeaseEnd, line: lock_line })
}

/// A field whose new value also selects its number.
pub fn field(model: &Model, context: &Context, handle: &Handle) -> Html {
    let id = HandleId::of(handle);
    number(model, context, handle, move |value| Action::Set(id, value))
}

fn number(
    model: &Model,
    context: &Context,
    handle: &Handle,
    action: impl Fn(Ms) -> Action + 'static,
) -> Html {
    let name =
        handle_name(handle.kind, handle.place, handle.line, model.story.cast(), context.lang);
    named_number(model, context, handle, name, action)
}

pub fn named_number(
    model: &Model,
    context: &Context,
    handle: &Handle,
    name: String,
    action: impl Fn(Ms) -> Action + 'static,
) -> Html {
    let context_now = context.clone();
    let is_chosen = model.slider.handle() == Some(HandleId::of(handle));
    let key = format!("{}-{}", handle.kind.as_text(), handle.line);
    let give = Callback::from(move |value: Ms| context_now.tell(action(value)));
    html! {
        <Number {key} {name} {is_chosen} value={handle.value} min={handle.min} has_minutes={model.story.parsed.figure().has_minutes}
            lang={context.lang} disabled={!model.is_current() || context.act.is_none()} {give} />
    }
}

/// The values at which the outcome changes, each with what it then is.
pub fn changes(model: &Model, context: &Context) -> String {
    let (words, flips) = (context.words(), &model.slider.flips);
    if model.slider.handle().is_none() {
        return String::new();
    }
    if flips.is_empty() {
        let is_long = model.story.is_long();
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
