//! Lets a headline wrap only between its Chinese phrases, and never at the hyphen of a name such as `worker-1`.

use super::list::each;
use fencelab_lesson::phrases;
use yew::prelude::*;

/// The style sheet has to say `word-break: keep-all`.
pub fn in_phrases(text: &str) -> Html {
    each(phrases(text).into_iter().map(|phrase| html! { <>{ with_whole_names(phrase) }<wbr /></> }))
}

/// Ties each hyphen to the character after it. A name that is longer than a line can still wrap elsewhere.
fn with_whole_names(phrase: &str) -> Html {
    let mut pieces = phrase.split('-');
    let first = pieces.next().unwrap_or_default().to_owned();
    let others = pieces.map(|piece| {
        let (next, rest) = piece.split_at(piece.chars().next().map_or(0, char::len_utf8));
        html! { <><span class="fl-tied">{ format!("-{next}") }</span>{ rest.to_owned() }</> }
    });
    html! { <>{ first }{ each(others) }</> }
}
