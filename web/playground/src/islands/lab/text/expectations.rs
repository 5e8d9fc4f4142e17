//! The expectations that aren't met, as sentences.

use crate::{
    islands::lab::context::Context,
    ui::{list::each, words::at_line},
};
use fencelab::wording;
use fencelab_diagram::{story::Story, words::colon};
use yew::prelude::*;

/// The maximum number of expectations in the list and in the editor.
pub const LINES_MAX: usize = 400;

pub fn view(story: &Story, context: &Context) -> Html {
    let (cast, lang) = (story.cast(), context.lang);
    let unmet = story.run.expectations.iter().filter(|it| !it.passed);
    let lines = unmet.take(LINES_MAX).enumerate().map(|(place, it)| {
        html! {
            <li key={place} data-line={it.line.to_string()}>
                { at_line(it.line, lang) }{ colon(lang) }{ wording::expectation(it, cast, lang) }
            </li>
        }
    });
    html! { <ul class="fl-lines">{ each(lines) }</ul> }
}
