//! Lets a Chinese headline wrap only between its phrases.

use crate::ui::list::each;
use fencelab_lesson::phrases;
use yew::prelude::*;

/// The style sheet has to say `word-break: keep-all`.
pub fn in_phrases(text: &str) -> Html {
    each(phrases(text).into_iter().map(|phrase| html! { <>{ phrase }<wbr /></> }))
}
