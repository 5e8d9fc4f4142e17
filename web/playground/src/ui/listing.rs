//! One line of a listing.

use fencelab_lesson::comment_start;
use yew::prelude::*;

/// The indentation stands apart, so that a long line wraps below its own start.
pub fn line(class: &'static str, gutter: Html, text: &str, language: &str) -> Html {
    let (indent, rest) = text.split_at(text.len() - text.trim_start().len());
    let (code, comment) = rest.split_at(comment_start(rest, language).unwrap_or(rest.len()));
    html! {
        <li {class}>
            <span class="fl-signs">{ gutter }</span>
            <span class="fl-indent">{ indent }</span>
            <code><span>{ code }</span><i>{ comment }</i></code>
        </li>
    }
}
