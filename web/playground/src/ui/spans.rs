//! Inline code in the texts of a question or a challenge.

use super::list::each;
use fencelab_lesson::code_spans;
use yew::prelude::*;

/// A text in which what stands between backticks is code.
#[inline(never)]
pub fn with_code(text: &str) -> Html {
    if !text.contains('`') {
        return text.into();
    }
    each(code_spans(text).map(|(part, is_code)| match is_code {
        true => html! { <code translate="no">{ part }</code> },
        false => part.into(),
    }))
}
