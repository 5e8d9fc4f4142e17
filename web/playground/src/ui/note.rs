//! A remark below a text or an answer, such as that it could not be saved.

use yew::prelude::*;

/// A note, hidden if it is empty.
pub fn note(words: &'static str) -> Html {
    html! { <p class={if words.is_empty() { "fl-note fl-hidden" } else { "fl-note" }}>{ words }</p> }
}
