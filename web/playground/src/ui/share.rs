//! Tells the page what the reader has made of a timeline, and asks it for a link or a file.

use super::{
    events::{ExportRequest, PageEvent, SharedState},
    list::each,
};
use web_sys::Element;
use yew::prelude::*;

/// The button that copies a link to a text that has no editor, such as an exercise's.
pub fn link_to(text: &str, label: &'static str) -> Html {
    let state = SharedState { name: "lab".to_owned(), text: text.to_owned(), ..Default::default() };
    let request =
        move |format| ExportRequest { state: state.clone(), format, ..Default::default() };
    buttons(&[("link", label, "")], Box::new(request))
}

/// A format, the label of its button, and what it's good for.
pub type Format = (&'static str, &'static str, &'static str);

/// A button for each format. A click sends the page the `request` for that format.
pub fn buttons(formats: &[Format], request: Box<dyn Fn(String) -> ExportRequest>) -> Html {
    let buttons = formats.iter().map(|&(format, label, purpose)| {
        let purpose = (!purpose.is_empty()).then_some(purpose);
        html! { <button key={format} type="button" data-export={format} data-purpose={purpose} aria-description={purpose}>{ label }</button> }
    });
    let place = NodeRef::default();
    let here = place.clone();
    let onclick = Callback::from(move |event: MouseEvent| {
        // The click may have hit an element inside the button.
        let button = event.target_dyn_into::<Element>();
        let button = button.and_then(|it| it.closest("[data-export]").ok().flatten());
        let Some(format) = button.and_then(|it| it.get_attribute("data-export")) else { return };
        PageEvent::Export(request(format)).send_from(&here);
    });
    html! {
        <div class="fl-share" ref={place}>
            <div class="fl-buttons" {onclick}>{ each(buttons) }</div>
            <div class="fl-share-said" role="status"></div>
        </div>
    }
}

/// Tells the page about each change of a timeline; about a drag, when it ends. A page in a frame passes it on.
#[hook]
pub fn use_changes(root: &NodeRef, text: &str, outcome: &'static str, is_held: bool) {
    let root = root.clone();
    let is_first = use_mut_ref(|| true);
    use_effect_with((text.to_owned(), is_held), move |(text, is_held)| {
        if !*is_held && !is_first.replace(false) {
            PageEvent::FigureChange { text: text.clone(), outcome }.send_from(&root);
        }
    });
}
