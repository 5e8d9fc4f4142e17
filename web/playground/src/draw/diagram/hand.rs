//! What a pointer and the focus do with the stops of a diagram: select, grab, drag, let go.

use super::{
    Controls,
    controls::{capture, time},
};
use crate::draw::{
    action::{Action, Pull},
    context::{Context, Want},
    layout::Layout,
    picture::{HandleId, StopId},
    shape::Heard,
};
use std::rc::Rc;

/// The snapping distance of a handle, in pixels.
const REACH: f64 = 6.0;

/// Makes the listeners of stops. They all share what they know.
pub(super) struct Hand(Rc<Known>);

struct Known {
    context: Context,
    layout: Layout,
    held: Option<StopId>,
    by_key: bool,
}

impl Hand {
    pub(super) fn new(controls: &Controls, layout: &Layout) -> Self {
        let (context, layout) = (controls.context.clone(), layout.clone());
        let (held, by_key) = (controls.held.map(StopId::Handle), controls.by_key);
        Self(Rc::new(Known { context, layout, held, by_key }))
    }

    pub(super) fn on_stop(&self, id: StopId) -> impl Fn(Heard) + use<> {
        let known = self.0.clone();
        move |heard| known.hear(id, heard)
    }

    /// The bar of a pause drags this handle.
    pub(super) fn on_bar(&self, handle: HandleId) -> impl Fn(Heard) + use<> {
        let known = self.0.clone();
        move |heard| {
            // Afterwards, keys such as Ctrl+Z reach the editor.
            if matches!(heard, Heard::Up) {
                known.context.want.set(Want::Stop);
            }
            known.hear(StopId::Handle(handle), heard);
        }
    }
}

impl Known {
    fn hear(&self, id: StopId, heard: Heard) {
        let Self { context, layout, by_key, .. } = self;
        let is_held = self.held == Some(id);
        context.tell(match heard {
            Heard::Down(event) if event.button() == 0 => match id {
                StopId::Handle(id) => {
                    capture(event);
                    Action::Grab(id, time(event, layout))
                }
                StopId::Event(_) => Action::Select(id),
            },
            Heard::Move(event) if is_held && !by_key => {
                let reach = (!event.alt_key()).then(|| layout.length(REACH));
                Action::Pull(Pull { to: time(event, layout), end: layout.end, reach })
            }
            Heard::Up | Heard::Lost => Action::LetGo(id, true),
            Heard::Cancel => Action::LetGo(id, false),
            Heard::Focus => Action::Select(id),
            // A handle moved by keyboard stays where it is when it loses focus. During a render, the focus may be
            // moving to the same stop.
            Heard::Blur if is_held && *by_key && context.want.get() == Want::Nothing => {
                Action::Drop
            }
            _ => return,
        });
    }
}
