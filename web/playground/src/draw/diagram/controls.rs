//! The interactive part of a diagram: selection, drag, playhead, and pointer positions.

use crate::draw::{
    action::Spot,
    context::Context,
    layout::Layout,
    picture::{HandleId, StopId},
};
use fencelab::{time::Ms, verdict::Property};
use web_sys::Element;
use yew::prelude::*;

/// The editor state that the diagram draws.
pub struct Controls<'a> {
    /// Receives the reader's actions, and what to focus next.
    pub context: &'a Context,
    /// The handle being dragged.
    pub held: Option<HandleId>,
    /// Whether the drag is by keyboard rather than by pointer.
    pub by_key: bool,
    /// The time that the handle has snapped to.
    pub snapped: Option<Ms>,
    /// The selected free spot.
    pub spot: Option<Spot>,
    /// The time of the playhead; `None` is the end.
    pub stand: Option<Ms>,
    /// The property whose blamed events the reader has highlighted.
    pub lit: Option<Property>,
    /// Whether the text has changed since and has errors.
    pub is_old: bool,
}

impl Controls<'_> {
    /// Whether this stop is being dragged.
    pub(super) fn holds(&self, id: StopId) -> bool {
        self.held.is_some_and(|held| StopId::Handle(held) == id)
    }
}

/// The position of the pointer, in pixels of the drawing that it is on. A page may show the drawing larger, as slides do.
pub(super) fn place(event: &MouseEvent, layout: &Layout) -> (f64, f64) {
    let svg = event.target_dyn_into::<Element>().and_then(|shape| shape.closest("svg").ok()?);
    let Some(svg) = svg else { return (0.0, 0.0) };
    let shown = svg.get_bounding_client_rect();
    let scale = layout.width / shown.width().max(1.0);
    let from = |edge: f64, at: i32| (f64::from(at) - edge) * scale;
    (from(shown.left(), event.client_x()), from(shown.top(), event.client_y()))
}

/// The time under the pointer.
pub(crate) fn time(event: &MouseEvent, layout: &Layout) -> i64 {
    layout.time(place(event, layout).0)
}

/// Captures the pointer, so that this shape gets all its moves. Call it on the shape that was hit, not on the
/// group around it: that shape already has a touch pointer captured, and moving the capture would look like
/// a release.
pub(crate) fn capture(event: &PointerEvent) {
    if let Some(shape) = event.target_dyn_into::<Element>() {
        // Fails only if the pointer is already gone, and then there's nothing to capture.
        let _ = shape.set_pointer_capture(event.pointer_id());
    }
}

/// Whether the pointer was pressed on this shape, not moved here from elsewhere.
pub(crate) fn is_captured(event: &PointerEvent) -> bool {
    let shape = event.target_dyn_into::<Element>();
    shape.is_some_and(|shape| shape.has_pointer_capture(event.pointer_id()))
}
