//! Draws event marks (accepted, rejected, wrongly accepted, resumed, fault) and the rings around blamed events.

use super::{Canvas, captions, px};
use crate::{list::each, room::Area};
use fencelab::{
    sim::{Event, EventId, EventKind},
    wording,
};
use yew::prelude::*;

pub(crate) fn view(canvas: &Canvas) -> Html {
    let marks = canvas.drawn.events.iter().filter_map(|event| mark(canvas, event));
    html! {
        <>
            <g class="fl-rings">{ each(rings(canvas)) }</g>
            <g class="fl-marks">{ each(marks) }</g>
            <g class="fl-captions">{ captions::view(canvas) }</g>
        </>
    }
}

/// Rings around the events that the selected verdict blames, and around the first event that differs from
/// the pinned run.
fn rings<'a>(canvas: &'a Canvas) -> impl Iterator<Item = Html> + 'a {
    let ids = canvas.picture.blamed(canvas.controls.and_then(|it| it.lit));
    let is_blamed = move |event: &&&Event| ids.binary_search(&event.id).is_ok();
    let blamed = canvas.drawn.events.iter().filter(is_blamed).map(|it| (*it, "fl-ring", "14"));
    let differs = canvas.differs.and_then(|id| canvas.run.event(id));
    let differs = differs.filter(|event| canvas.layout.is_near(event.at));
    let differs = differs.map(|it| (it, "fl-differs", "17"));
    blamed.chain(differs).map(|(event, class, r)| {
        let (x, y) = (canvas.layout.x(event.at), canvas.layout.event_y(event));
        let key = format!("{class}-{}", event.id.0);
        // Labels keep clear of this area.
        canvas.room.take(Area::around(x, y, 15.0));
        html! { <circle {key} {class} cx={px(x)} cy={px(y)} {r} /> }
    })
}

/// The mark of an event. Marks differ in shape, so you can read them without colours.
fn mark(canvas: &Canvas, event: &Event) -> Option<Html> {
    let beside = if follows_raise(canvas, event) { 17.0 } else { 0.0 };
    let (x, y) = (canvas.layout.x(event.at) + beside, canvas.layout.event_y(event));
    let at = |path: &str| at(x, y, path);
    let (class, shape) = match event.kind {
        EventKind::WriteAccepted { .. } if canvas.is_unwelcome(event.id) => {
            ("fl-mark fl-late", let_in(x, y))
        }
        EventKind::WriteAccepted { .. } => ("fl-mark fl-yes", accepted(x, y)),
        EventKind::WriteRejected { .. } | EventKind::RaiseRejected { .. } => {
            ("fl-mark fl-no", refused(x, y))
        }
        EventKind::Raised { .. } => {
            ("fl-mark fl-raise", html! { <path d={at("m0 -9l8 9h-5v7h-6v-7h-5z")} /> })
        }
        EventKind::Denied { .. }
        | EventKind::RenewDenied { .. }
        | EventKind::ReleaseDenied { .. } => {
            ("fl-mark fl-no", html! { <path d={at("m-4 -4l8 8m0 -8l-8 8")} /> })
        }
        EventKind::Checked { holds, .. } => (
            if holds { "fl-mark fl-asked" } else { "fl-mark fl-asked fl-no" },
            html! {
                <>
                    <circle cx={px(x)} cy={px(y)} r="8" />
                    <text x={px(x)} y={px(y + 4.0)}>{ "?" }</text>
                </>
            },
        ),
        EventKind::WriteSkipped { .. }
        | EventKind::StepLost { .. }
        | EventKind::JobSkipped { .. } => {
            ("fl-mark fl-skip", html! { <path d={at("m-6 0h12")} /> })
        }
        EventKind::Resumed { .. } | EventKind::Restarted { .. } => {
            ("fl-mark fl-wake", html! { <path d={at("m-3 -9v18l9 -9z")} /> })
        }
        EventKind::WriteReplayed { .. } => (
            "fl-mark fl-yes",
            html! { <><circle cx={px(x)} cy={px(y)} r="8" /><path d={at("m-4 -2h8m-8 4h8")} /></> },
        ),
        EventKind::WriteChecked { .. } => {
            ("fl-mark fl-yes fl-open", html! { <circle cx={px(x)} cy={px(y)} r="6" /> })
        }
        EventKind::ReadServed { .. } => {
            ("fl-mark fl-read", html! { <path d={at("m-8 0q8 -8 16 0q-8 8 -16 0m6 0h4")} /> })
        }
        EventKind::ReadRejected { .. } | EventKind::MintDenied { .. } => {
            ("fl-mark fl-no", html! { <path d={at("m-4 -4l8 8m0 -8l-8 8")} /> })
        }
        EventKind::WriteLost { .. }
        | EventKind::ReplyLost { .. }
        | EventKind::AnswerLost { .. }
        | EventKind::HeldBack { .. }
        | EventKind::CheckUnanswered { .. }
        | EventKind::StoreUnreachable { .. } => {
            ("fl-mark fl-no fl-open", html! { <path d={at("m-6 3l6 -9l6 9m-6 -9v6")} /> })
        }
        // Every fault is a diamond; its caption says which one it is.
        EventKind::CutOff { .. }
        | EventKind::NothingToRetry { .. }
        | EventKind::Reconnected { .. }
        | EventKind::ClockSet { .. }
        | EventKind::ToldWrongly { .. }
        | EventKind::PlaceLapsed { .. }
        | EventKind::LockFault { .. }
        | EventKind::StoreFault { .. } => {
            ("fl-mark fl-fault", html! { <path d={at("m0 -8l8 8l-8 8l-8 -8z")} /> })
        }
        // Bars and arrows already show these.
        EventKind::InitialRow { .. }
        | EventKind::Granted { .. }
        | EventKind::Queued { .. }
        | EventKind::Minted { .. }
        | EventKind::Renewed { .. }
        | EventKind::Released { .. }
        | EventKind::AskSent { .. }
        | EventKind::GrantHeard { .. }
        | EventKind::LeaseExpired { .. }
        | EventKind::BeliefEnded { .. }
        | EventKind::Paused { .. }
        | EventKind::Crashed { .. }
        | EventKind::JobStarted { .. }
        | EventKind::JobEnded { .. }
        | EventKind::WriteSent { .. }
        | EventKind::WriteForwarded { .. } => return None,
    };
    canvas.room.take(Area::around(x, y, 8.0));
    let sentence = wording::event(event, canvas.cast, canvas.lang);
    Some(html! {
        <g key={event.id.0} {class}>
            <title>{ sentence }</title>
            { shape }
        </g>
    })
}

/// Whether this is a read right after its client has raised the watermark, whose mark would hide the arrow.
fn follows_raise(canvas: &Canvas, event: &Event) -> bool {
    let before = event.id.0.checked_sub(1).and_then(|id| canvas.run.event(EventId(id)));
    matches!(event.kind, EventKind::ReadServed { .. })
        && before.is_some_and(|before| {
            before.at == event.at
                && before.kind.place() == event.kind.place()
                && matches!(before.kind, EventKind::Raised { .. })
        })
}

fn at(x: f64, y: f64, path: &str) -> String {
    format!("M{} {}{path}", px(x), px(y))
}

/// An accepted write.
pub(super) fn accepted(x: f64, y: f64) -> Html {
    html! { <><circle cx={px(x)} cy={px(y)} r="8" /><path d={at(x, y, "m-4 0l3 3l5 -6")} /></> }
}

/// A rejected write.
pub(super) fn refused(x: f64, y: f64) -> Html {
    html! {
        <>
            <rect x={px(x - 8.0)} y={px(y - 8.0)} width="16" height="16" rx="2" />
            <path d={at(x, y, "m-4 -4l8 8m0 -8l-8 8")} />
        </>
    }
}

/// A write that was accepted but should have been rejected.
pub(super) fn let_in(x: f64, y: f64) -> Html {
    html! { <path d={at(x, y, "m0 -9l9 16h-18zm0 5v5m0 2v1")} /> }
}
