//! Where a pointer is in a picture, and which shape has captured it.

use fencelab_diagram::layout::Layout;
use web_sys::Element;
use yew::prelude::*;

/// The position of the pointer, in pixels of the drawing that it is on. A page may show the drawing larger, as slides do.
pub fn place(event: &MouseEvent, layout: &Layout) -> (f64, f64) {
    let svg = event.target_dyn_into::<Element>().and_then(|shape| shape.closest("svg").ok()?);
    let Some(svg) = svg else { return (0.0, 0.0) };
    let shown = svg.get_bounding_client_rect();
    let scale = layout.width / shown.width().max(1.0);
    let from = |edge: f64, at: i32| (f64::from(at) - edge) * scale;
    (from(shown.left(), event.client_x()), from(shown.top(), event.client_y()))
}

/// The time under the pointer.
pub fn time(event: &MouseEvent, layout: &Layout) -> i64 {
    layout.time(place(event, layout).0)
}

/// Captures the pointer, so that this shape gets all its moves. Call it on the shape that was hit, not on the
/// group around it: that shape already has a touch pointer captured, and moving the capture would look like
/// a release.
pub fn capture(event: &PointerEvent) {
    if let Some(shape) = event.target_dyn_into::<Element>() {
        // Fails only if the pointer is already gone, and then there's nothing to capture.
        let _ = shape.set_pointer_capture(event.pointer_id());
    }
}

/// Whether the pointer was pressed on this shape, not moved here from elsewhere.
pub fn is_captured(event: &PointerEvent) -> bool {
    let shape = event.target_dyn_into::<Element>();
    shape.is_some_and(|shape| shape.has_pointer_capture(event.pointer_id()))
}
