//! The anchor of the lab's address, which can name an example or a part of the list.

use crate::ui::hooks::use_window_event;
use wasm_bindgen::JsValue;
use yew::prelude::*;

/// Calls `follow` with the anchor that the page opens with, and with each later one.
#[hook]
pub fn use_anchor(follow: Callback<String>) {
    let look = Callback::from(move |()| {
        if let Some(anchor) = anchor() {
            follow.emit(anchor);
        }
    });
    use_window_event("hashchange", look.reform(|_| ()));
    use_effect_with((), move |()| look.emit(()));
}

/// Permalinks have a dot and no `=`, and the page's script opens those.
fn anchor() -> Option<String> {
    let hash = web_sys::window()?.location().hash().ok()?;
    let anchor =
        hash.strip_prefix('#').filter(|anchor| names_entry(anchor) || !anchor.contains('.'))?;
    Some(js_sys::decode_uri_component(anchor).map_or_else(|_| anchor.to_owned(), String::from))
}

pub fn names_entry(anchor: &str) -> bool {
    anchor.starts_with("start=") || anchor.starts_with("case=")
}

/// Removes the anchor, so that a reload shows the reader's changes.
pub fn forget() -> Result<(), JsValue> {
    let window = web_sys::window().ok_or(JsValue::NULL)?;
    let (history, location) = (window.history()?, window.location());
    let address = location.pathname()? + &location.search()?;
    history.replace_state_with_url(&history.state()?, "", Some(&address))
}
