//! A token in its worker's colour. One that has just arrived travels from the box where it was.

use fencelab::{
    ids::{ClientId, LockId},
    sim::Event,
};
use fencelab_diagram::paint::shape::px;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// The `data-place` of a lock's counter.
pub(super) fn counter_place(lock: LockId) -> String {
    format!("counter-{}", lock.0)
}

/// The `data-place` of a worker's box.
pub(super) fn worker_place(worker: ClientId) -> String {
    format!("worker-{}", worker.0)
}

/// Where a token comes from, and the event that brings it.
pub(super) struct Arrival<'a> {
    pub from: String,
    pub event: &'a Event,
}

/// Draws a token, with this content.
pub(super) fn view(content: Html, colour: u32, arrival: Option<Arrival>) -> Html {
    // Another key makes a new element, whose animation starts again.
    let key = arrival.as_ref().map(|arrival| {
        format!("{}-{}", arrival.event.id.0, arrival.event.kind.rejected().is_some())
    });
    html! {
        <span key={key.unwrap_or_default()} class="fl-machine-token" data-colour={colour.to_string()}
            data-from={arrival.map(|arrival| arrival.from)}><span>{ content }</span></span>
    }
}

/// Tells the style sheet where a token that has just been drawn comes from. The page's policy forbids `style` attributes,
/// but not this.
#[hook]
pub(super) fn use_travel(root: &NodeRef) {
    let root = root.clone();
    use_effect(move || {
        // Without its start, a token only appears.
        let _ = root.cast::<Element>().and_then(|root| start_travel(&root));
    });
}

fn start_travel(root: &Element) -> Option<()> {
    let token = root.query_selector("[data-from]:not([style])").ok()??;
    let from = token.get_attribute("data-from")?;
    let start =
        root.query_selector(&format!("[data-place={from}]")).ok()??.get_bounding_client_rect();
    let end = token.get_bounding_client_rect();

    let style = token.unchecked_into::<HtmlElement>().style();
    style.set_property("--from-x", &format!("{}px", px(start.left() - end.left()))).ok()?;
    style.set_property("--from-y", &format!("{}px", px(start.top() - end.top()))).ok()
}
