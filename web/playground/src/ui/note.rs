//! A remark below a text or an answer, such as that it could not be saved.

use super::words::words;
use fencelab::wording::Lang;
use yew::prelude::*;

/// A note, hidden if it is empty.
pub fn note(words: &'static str) -> Html {
    html! { <p class={if words.is_empty() { "fl-note fl-hidden" } else { "fl-note" }}>{ words }</p> }
}

/// Warns that what the reader has written isn't saved. Unlike a [`note`], the warning stays in sight.
pub fn unsaved_warning(is_saved: bool, lang: Lang) -> Html {
    if is_saved {
        return note("");
    }
    html! { <p class="fl-note fl-unsaved" role="alert">{ words(lang).not_saved }</p> }
}
