//! The lab's picture: a figure's, in which every number can be dragged.

pub mod compare;
mod keys;
pub mod low_window;
mod playhead;
mod stops;

use super::{
    action::{Action, Pull},
    context::Context,
    model::Model,
};
use crate::surface::{Input, ShapeListener, Surface, grip};
use fencelab::time::Ms;
use fencelab_diagram::{
    controls::{Gesture, steps},
    layout::Layout,
    paint::{
        self, Canvas, Controls, Grip, Target,
        shape::{Shape, group},
    },
    story::{HandleId, Reveal, StopId},
    words::{self, handle_name},
};
use std::rc::Rc;
use stops::StopListener;
use yew::Html;

/// A thumb snaps to events that are this many pixels away.
const SNAP: f64 = 6.0;
/// An arrow key moves a thumb by a round time of at least this many pixels.
const STEP: f64 = 8.0;

/// The picture of the reader's text. It has controls, unless it's static. The playhead is at `machines_at` while the
/// machines are shown.
pub(super) fn live(
    model: &Model,
    layout: &Layout,
    context: &Context,
    surface: &Surface,
    machines_at: Option<Ms>,
) -> Html {
    let grip = selected_grip(model, layout, context);
    let listener = listener(model, layout, context, grip.as_ref());
    let shape = draw(model, layout, context, grip.as_ref(), machines_at);
    surface.show(compare::live(model, context), shape, Some(listener))
}

fn draw(
    model: &Model,
    layout: &Layout,
    context: &Context,
    grip: Option<&Grip>,
    machines_at: Option<Ms>,
) -> Shape {
    let drag = model.drag.as_ref();
    let controls = Controls {
        help_id: format!("{}-how", context.id),
        held: drag.map(|drag| drag.id),
        snapped: drag.and_then(|drag| drag.snapped),
        stand: machines_at.or(model.stand.map(|stand| stand.at)),
        lit: model.lit,
        is_old: !model.is_current() || model.is_example_old,
    };
    let reveal = model.playback.map_or(Reveal::All, |playback| Reveal::SoFar(playback.frame));
    let step_numbers = steps::of_captions(&model.story, model.last_event().map(|event| event.id));
    let mut canvas = Canvas::new(&model.story, &model.slider, layout, context.lang, reveal);
    canvas.step_numbers = &step_numbers;
    canvas.differs = model.difference.and_then(|difference| difference.other);
    canvas.controls = context.act.is_some().then_some(&controls);

    let thumb = grip.map(|grip| grip.on_track(&model.story, layout, context.lang));
    paint::editor(&canvas).with(group().class("fl-thumb-part").with_all(thumb))
}

/// The slider of the selected number.
fn selected_grip<'a>(model: &'a Model, layout: &Layout, context: &Context) -> Option<Grip<'a>> {
    if context.act.is_none() || !model.is_current() {
        return None;
    }
    let story = &model.story;
    let handle = story.handle(model.slider.handle()?)?;
    Some(Grip {
        handle,
        bar: Ms::ZERO,
        limits: (handle.min, layout.end.minus(handle.anchor).max(handle.value)),
        step: layout.round_step(STEP),
        spoken: [
            handle_name(handle.kind, handle.place, handle.line, story.cast(), context.lang),
            words::value(handle, story.timeline(), context.lang),
        ],
        is_held: false,
        is_used: true,
        is_static: false,
    })
}

fn listener(
    model: &Model,
    layout: &Layout,
    context: &Context,
    grip: Option<&Grip>,
) -> ShapeListener {
    let on_grip = grip.and_then(|grip| grip_listener(grip, layout, context));
    let drag = model.drag.as_ref();
    let is_held = drag.is_some();
    let stops = StopListener {
        context: context.clone(),
        layout: layout.clone(),
        held: drag.map(|drag| StopId::Handle(drag.id)),
        by_key: drag.is_some_and(|drag| drag.by_key),
    };

    Rc::new(move |target, input| {
        let StopListener { context, layout, .. } = &stops;
        match (target, input) {
            (Target::Stop(id), _) => stops.on_stop(id, input),
            (Target::PauseBar(handle), _) => stops.on_pause_bar(handle, input),
            (Target::Stops, Input::Key(event)) => keys::on_key(event, is_held, context),
            (Target::Playhead, _) => playhead::on_input(input, layout, context),
            (Target::Grip, _) if let Some(on_grip) = &on_grip => on_grip(target, input),
            _ => {}
        }
    })
}

fn grip_listener(grip: &Grip, layout: &Layout, context: &Context) -> Option<ShapeListener> {
    let id = HandleId::of(grip.handle);
    let end = layout.end;
    let reach = Some(layout.length(SNAP));
    let act = context.act.as_ref()?.reform(move |gesture| match gesture {
        Gesture::Grab(at) => Action::Grab(id, at),
        Gesture::Pull(to) => Action::Pull(Pull { to, end, reach }),
        Gesture::Drop => Action::LetGo(StopId::Handle(id), true),
        Gesture::Set(value) => Action::Set(id, value),
    });
    Some(grip::listener(grip, layout, act))
}
