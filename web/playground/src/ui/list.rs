//! Builds lists of views.

use fencelab::wording::Lang;
use fencelab_diagram::words::words;
use yew::prelude::*;

/// Collects views into one list.
pub(crate) fn each(items: impl Iterator<Item = Html>) -> Html {
    items.collect()
}

/// A note that a list is incomplete, if it is.
pub(crate) fn part(is_part: bool, lang: Lang) -> Html {
    let class = if is_part { "fl-note" } else { "fl-note fl-hidden" };
    html! { <p {class}>{ words(lang).only_a_part }</p> }
}
