//! Builds lists of views without adding much to the download.

use super::words::Words;
use yew::{prelude::*, virtual_dom::VList};

/// Collects views into one list. It pushes them one by one: `collect` is compiled again for each type of
/// iterator, is much longer, and all of it is downloaded.
pub(crate) fn each(items: impl Iterator<Item = Html>) -> Html {
    let mut views = Vec::new();
    for view in items {
        push(&mut views, view);
    }
    listed(views)
}

#[inline(never)]
fn push(views: &mut Vec<Html>, view: Html) {
    views.push(view);
}

#[inline(never)]
fn listed(views: Vec<Html>) -> Html {
    VList::with_children(views, None).into()
}

/// A note that a list is incomplete, if it is.
pub(crate) fn part(is_part: bool, words: &Words) -> Html {
    let class = if is_part { "fl-note" } else { "fl-note fl-hidden" };
    html! { <p {class}>{ words.part }</p> }
}
