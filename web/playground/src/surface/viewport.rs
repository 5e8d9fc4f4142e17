//! Measures the element that a diagram is shown in.

use fencelab_diagram::layout::View;
use wasm_bindgen::{JsCast, closure::Closure};
use web_sys::{Element, ResizeObserver};
use yew::prelude::*;

/// The assumed width of a diagram before it is measured.
pub const WIDTH: f64 = 720.0;

/// The width and scroll position of an element in CSS pixels, kept up to date. At first, the width is `first`.
#[hook]
pub fn use_view(element: &NodeRef, first: f64) -> View {
    let view = use_state_eq(|| View::whole(first));
    {
        let (setter, element) = (view.setter(), element.clone());
        use_effect_with((), move |()| {
            let element = element.cast::<Element>();
            let watched = element.clone();
            let measure = Closure::<dyn FnMut()>::new(move || {
                if let Some(element) = &watched {
                    let width = f64::from(element.client_width());
                    let left = f64::from(element.scroll_left());
                    // An element that isn't laid out has no width.
                    if width > 0.0 {
                        let all = element.has_attribute("data-whole");
                        setter.set(View { left, all, ..View::whole(width) });
                    }
                }
            });
            let listener = measure.as_ref().unchecked_ref();
            let observer = ResizeObserver::new(listener).ok();
            if let (Some(observer), Some(element)) = (&observer, &element) {
                observer.observe(element);
                // This never fails for an element; if it did, a long diagram would end at its right edge.
                let _ = element.add_event_listener_with_callback("scroll", listener);
            }
            move || {
                if let Some(observer) = observer {
                    observer.disconnect();
                }
                // An export that outlasts the editor still sends this event, and a dropped closure would throw.
                if let Some(element) = element {
                    let listener = measure.as_ref().unchecked_ref();
                    let _ = element.remove_event_listener_with_callback("scroll", listener);
                }
            }
        });
    }
    *view
}
