//! Draws event marks (accepted, rejected, wrongly accepted, resumed, fault) and the rings around blamed events.

use super::{Canvas, captions};
use crate::draw::{
    room::Area,
    shape::{Shape, circle, group, path, rect, text},
};
use fencelab::{
    order,
    sim::{Event, EventId, EventKind},
    wording,
};

pub(crate) fn view(canvas: &Canvas) -> Shape {
    let marks = canvas.drawn.events.iter().filter_map(|event| mark(canvas, event));
    group()
        .with(group().class("fl-rings").with_all(rings(canvas)))
        .with(group().class("fl-marks").with_all(marks))
        .with(captions::view(canvas).class("fl-captions"))
}

/// Rings around the events that the selected verdict blames, and around the first event that differs from
/// the pinned run.
fn rings<'a>(canvas: &'a Canvas) -> impl Iterator<Item = Shape> + 'a {
    let ids = canvas.picture.blamed(canvas.controls.and_then(|it| it.lit));
    let is_blamed = move |event: &&&Event| ids.binary_search(&event.id).is_ok();
    let blamed = canvas.drawn.events.iter().filter(is_blamed).map(|it| (*it, "fl-ring", 14));
    let differs = canvas.differs.and_then(|id| canvas.run.event(id));
    let differs = differs.filter(|event| canvas.layout.is_near(event.at));
    let differs = differs.map(|it| (it, "fl-differs", 17));
    blamed.chain(differs).map(|(event, class, radius)| {
        let (x, y) = (canvas.layout.x(event.at), canvas.layout.event_y(event));
        // Labels keep clear of this area.
        canvas.room.take(Area::around(x, y, 15.0));
        circle(x, y, f64::from(radius)).key(order::pair(radius, event.id.0)).class(class)
    })
}

/// The mark of an event. Marks differ in shape, so you can read them without colours.
fn mark(canvas: &Canvas, event: &Event) -> Option<Shape> {
    let beside = if follows_raise(canvas, event) { 17.0 } else { 0.0 };
    let (x, y) = (canvas.layout.x(event.at) + beside, canvas.layout.event_y(event));
    let told =
        || group().with(Shape::new("title").says(wording::event(event, canvas.cast, canvas.lang)));
    let sign = |way| told().with(path(x, y, way));
    let round = |radius| told().with(circle(x, y, radius));
    let (class, shape) = match event.kind {
        EventKind::WriteAccepted { .. } if canvas.is_unwelcome(event.id) => {
            ("fl-mark fl-late", let_in(told(), x, y))
        }
        EventKind::WriteAccepted { .. } => ("fl-mark fl-yes", accepted(told(), x, y)),
        EventKind::WriteRejected { .. } | EventKind::RaiseRejected { .. } => {
            ("fl-mark fl-no", refused(told(), x, y))
        }
        EventKind::Raised { .. } => ("fl-mark fl-raise", sign("m0 -9l8 9h-5v7h-6v-7h-5z")),
        EventKind::Denied { .. }
        | EventKind::RenewDenied { .. }
        | EventKind::ReleaseDenied { .. } => ("fl-mark fl-no", sign("m-4 -4l8 8m0 -8l-8 8")),
        EventKind::Checked { holds, .. } => (
            if holds { "fl-mark fl-asked" } else { "fl-mark fl-asked fl-no" },
            round(8.0).with(text(x, y + 4.0).says("?")),
        ),
        EventKind::WriteSkipped { .. }
        | EventKind::StepLost { .. }
        | EventKind::JobSkipped { .. } => ("fl-mark fl-skip", sign("m-6 0h12")),
        EventKind::Resumed { .. } | EventKind::Restarted { .. } => {
            ("fl-mark fl-wake", sign("m-3 -9v18l9 -9z"))
        }
        EventKind::WriteReplayed { .. } => {
            ("fl-mark fl-yes", round(8.0).with(path(x, y, "m-4 -2h8m-8 4h8")))
        }
        EventKind::WriteChecked { .. } => ("fl-mark fl-yes fl-open", round(6.0)),
        EventKind::ReadServed { .. } => {
            ("fl-mark fl-read", sign("m-8 0q8 -8 16 0q-8 8 -16 0m6 0h4"))
        }
        EventKind::ReadRejected { .. } | EventKind::MintDenied { .. } => {
            ("fl-mark fl-no", sign("m-4 -4l8 8m0 -8l-8 8"))
        }
        EventKind::WriteLost { .. }
        | EventKind::ReplyLost { .. }
        | EventKind::AnswerLost { .. }
        | EventKind::HeldBack { .. }
        | EventKind::CheckUnanswered { .. }
        | EventKind::StoreUnreachable { .. } => {
            ("fl-mark fl-no fl-open", sign("m-6 3l6 -9l6 9m-6 -9v6"))
        }
        // Every fault is a diamond; its caption says which one it is.
        EventKind::CutOff { .. }
        | EventKind::NothingToRetry { .. }
        | EventKind::Reconnected { .. }
        | EventKind::ClockSet { .. }
        | EventKind::ToldWrongly { .. }
        | EventKind::PlaceLapsed { .. }
        | EventKind::LockFault { .. }
        | EventKind::StoreFault { .. } => ("fl-mark fl-fault", sign("m0 -8l8 8l-8 8l-8 -8z")),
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
    Some(shape.key(event.id.0.into()).class(class))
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

/// Draws an accepted write in a group.
pub(super) fn accepted(mark: Shape, x: f64, y: f64) -> Shape {
    mark.with(circle(x, y, 8.0)).with(path(x, y, "m-4 0l3 3l5 -6"))
}

/// The same for a rejected write.
pub(super) fn refused(mark: Shape, x: f64, y: f64) -> Shape {
    mark.with(rect(x - 8.0, y - 8.0, 16.0, 16.0).px("rx", 2.0)).with(path(
        x,
        y,
        "m-4 -4l8 8m0 -8l-8 8",
    ))
}

/// The same for a write that was accepted but should have been rejected.
pub(super) fn let_in(mark: Shape, x: f64, y: f64) -> Shape {
    mark.with(path(x, y, "m0 -9l9 16h-18zm0 5v5m0 2v1"))
}
