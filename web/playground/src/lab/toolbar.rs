//! The toolbar beside the policies: undo, redo, reset, compare, zoom.

use super::{compare, model::Model};
use crate::draw::{action::Action, context::Context, layout::Layout};
use yew::prelude::*;

/// The zoom factor of the diagram.
pub struct Zoom {
    /// The current factor.
    pub now: f64,
    /// Changes the factor.
    pub set: UseStateSetter<f64>,
    /// Whether zooming out is possible.
    pub can_shrink: bool,
}

impl Zoom {
    /// The zoom factor of this diagram.
    pub fn of(now: &UseStateHandle<f64>, layout: &Layout) -> Self {
        Self { now: **now, set: now.setter(), can_shrink: layout.scrolls() && **now > 1.0 }
    }
}

pub fn view(model: &Model, context: &Context, zoom: &Zoom) -> Html {
    html! {
        <>
            <div class="fl-history">{ history(model, context) }</div>
            <div class="fl-compare">{ compare::view(model, context) }</div>
            <div class="fl-zoom">{ zooming(context, zoom) }</div>
        </>
    }
}

/// Undo, redo, and reset to the lesson's text.
fn history(model: &Model, context: &Context) -> Html {
    let words = context.words();
    let button = |label: &'static str, enabled: bool, action: Action| {
        let context = context.clone();
        let onclick = Callback::from(move |_: MouseEvent| context.tell(action.clone()));
        html! { <button type="button" disabled={!enabled} {onclick}>{ label }</button> }
    };
    html! {
        <>
            { button(words.undo, model.can_undo(), Action::Undo) }
            { button(words.redo, model.can_redo(), Action::Redo) }
            { button(words.reset, *model.text != *model.original, Action::Reset) }
        </>
    }
}

/// The factor of one zoom step.
const ZOOM: f64 = 1.5;
/// The maximum width of a diagram, relative to its place.
const ZOOM_MAX: f64 = 40.0;

fn zooming(context: &Context, zoom: &Zoom) -> Html {
    let words = context.words();
    let button = |label: &'static str, sign: &'static str, to: f64, enabled: bool| {
        let setter = zoom.set.clone();
        let onclick = Callback::from(move |_: MouseEvent| setter.set(to));
        html! {
            <button type="button" aria-label={label} title={label} disabled={!enabled} {onclick}>{ sign }</button>
        }
    };
    html! {
        <>
            { button(words.zoom_out, "−", (zoom.now / ZOOM).max(1.0), zoom.can_shrink) }
            { button(words.zoom_in, "＋", zoom.now * ZOOM, zoom.now < ZOOM_MAX) }
        </>
    }
}
