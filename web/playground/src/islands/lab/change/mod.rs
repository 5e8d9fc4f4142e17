//! The panel "Change": the answer about every order, the stores' rules, the selected step, and the rarer tools.

pub mod denied;
pub mod inspector;
pub mod moved;
pub mod number;
pub mod outdated;
pub mod policy;

use super::{
    LabView, Panel, action::Action, context::Context, model::Model, more, picture::compare,
};
use crate::{
    explorer::{Explorer, Host, Request},
    ui::note::note,
};
use fencelab::{sim::EventKind, verdict::Outcome};
use fencelab_diagram::story::is_one_run;
use outdated::without_old_expectations;
use yew::prelude::*;

pub(super) fn view(parts: &LabView) -> Html {
    let LabView { model, context, .. } = *parts;
    // The note on a denial goes above an open answer, which it explains. Otherwise it goes below the number fields,
    // so that their buttons don't move between two taps.
    let denied = denied::view(parts).filter(|_| parts.screen.panel != Panel::Text);
    let (above, below) = if model.is_exploring { (denied, None) } else { (None, denied) };
    html! {
        <div class="fl-lab-change">
            <div class="fl-lab-notes">{ notes(model, context) }</div>
            <div>{ above }</div>
            <div>{ model.is_exploring.then(|| answer(parts)) }</div>
            <div class="fl-difference">{ compare::difference(model, context) }</div>
            <div class="fl-policies">{ policy::view(parts) }</div>
            { inspector::view(parts) }
            <div>{ below }</div>
            { more::view(parts) }
        </div>
    }
}

/// Says if the run is incomplete, and if it is only one run of a program.
pub(super) fn notes(model: &Model, context: &Context) -> Html {
    let words = context.words();
    html! {
        <>
            { note(if model.story.run.cut { words.cut } else { "" }) }
            { note(if is_one_run(&model.text) { words.steps_are_fixed } else { "" }) }
        </>
    }
}

fn answer(parts: &LabView) -> Html {
    let LabView { model, context, .. } = *parts;
    let before = model.document.clone();
    let request = context.act.clone().unwrap_or_default().reform(move |request| match request {
        Request::Found(example) => Action::Found(example),
        Request::Proved => Action::Proved,
        Request::Show(example) => Action::ShowExample(example),
        Request::Fix(text) => Action::Follow(without_old_expectations(before.parsed(), text)),
        Request::OpenProgram(text) => Action::Follow(text),
        Request::Close => Action::Explore(false),
    });
    // A drag is explored when it ends.
    let text = model.settled_text().to_owned();
    let points_to_cases = parts.props.cases.is_some() && parts.case.is_none();
    let caveat = caveat(model, context);
    let open_end = if model.has_open_pause() { context.words().story_goes_on } else { "" };
    html! {
        <Explorer lang={context.lang} host={Host::Lab} {text} assumed={parts.assumed.clone()} {points_to_cases} {caveat} {open_end}
            {request} />
    }
}

/// What a safe answer leaves to the reader.
fn caveat(model: &Model, context: &Context) -> &'static str {
    let is_rejected = matches!(model.story.run.outcome, Outcome::LateRefused { .. });
    if model.is_proved && has_only_blind_writes(model) {
        context.words().nobody_reads
    } else if model.is_proved && is_rejected {
        context.words().rejected_is_not_done
    } else {
        ""
    }
}

/// Whether a timeline writes values without ever reading. A reader may still think of such a value as the result of a sum.
fn has_only_blind_writes(model: &Model) -> bool {
    let mut events = model.story.run.events.iter();
    let has_read = events.any(|event| matches!(event.kind, EventKind::ReadServed { .. }));
    !model.document.is_program() && !model.story.cast().values.is_empty() && !has_read
}
