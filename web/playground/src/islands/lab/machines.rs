//! The panel "Play by hand": the board at the playhead, whose buttons add steps to the lab's text.

use super::{LabView, action::Action};
use crate::machines::{Machines, words::words};
use yew::prelude::*;

/// A narrower lab shows one panel at a time (`web/styles/lab.css`), and this one then brings its own picture.
const NARROW_WIDTH_MAX: f64 = 832.0;

pub(super) fn view(parts: &LabView, lab_width: f64) -> Html {
    let LabView { model, context, .. } = *parts;
    let obstacle = (!model.is_current()).then(|| AttrValue::from(words(context.lang).repair_text));
    let on_tap = context.act.as_ref().map(|act| act.reform(Action::Tap));
    html! {
        <Machines lang={context.lang} id={context.id.clone()} shown={model.shown_story()} has_picture={lab_width < NARROW_WIDTH_MAX}
            has_switches=false has_more=true {obstacle} is_playing={model.is_playing()} {on_tap} />
    }
}
