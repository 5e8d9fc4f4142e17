//! What a pointer and the focus do with the stops of a diagram: select, grab, drag, let go.

use crate::{
    islands::lab::{
        action::{Action, Pull},
        context::{Context, Want},
    },
    surface::{
        Input,
        pointer::{capture, time},
    },
};
use fencelab_diagram::{
    layout::Layout,
    story::{HandleId, StopId},
};

/// The snapping distance of a handle, in pixels.
const REACH: f64 = 6.0;

/// What the stops' input depends on, as of the last render.
pub struct StopListener {
    pub context: Context,
    pub layout: Layout,
    /// The stop that is being dragged.
    pub held: Option<StopId>,
    /// Whether that drag is by keyboard rather than by pointer.
    pub by_key: bool,
}

impl StopListener {
    /// The bar of a pause drags this handle.
    pub fn on_pause_bar(&self, handle: HandleId, input: Input) {
        // Afterwards, keys such as Ctrl+Z reach the editor.
        if matches!(input, Input::Up) {
            self.context.want.set(Want::Stop);
        }
        self.on_stop(StopId::Handle(handle), input);
    }

    pub fn on_stop(&self, id: StopId, input: Input) {
        let Self { context, layout, by_key, .. } = self;
        let is_held = self.held == Some(id);
        context.tell(match input {
            Input::Down(event) if event.button() == 0 => match id {
                StopId::Handle(id) => {
                    capture(event);
                    Action::Grab(id, time(event, layout))
                }
                StopId::Event(_) => Action::Select(id),
            },
            Input::Move(event) if is_held && !by_key => {
                let reach = (!event.alt_key()).then(|| layout.length(REACH));
                Action::Pull(Pull { to: time(event, layout), end: layout.end, reach })
            }
            Input::Up | Input::Lost => Action::LetGo(id, true),
            Input::Cancel => Action::LetGo(id, false),
            Input::Focus => Action::Select(id),
            // A handle moved by keyboard stays where it is when it loses focus. During a render, the focus may be
            // moving to the same stop.
            Input::Blur if is_held && *by_key && context.want.get() == Want::Nothing => {
                Action::Drop
            }
            _ => return,
        });
    }
}
