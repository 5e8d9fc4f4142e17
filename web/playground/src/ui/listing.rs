//! The lines of a listing, and the markers of workers.

use crate::ui::list::each;
use fencelab_lesson::{Colours, comment_start};
use yew::prelude::*;

/// A line in a list.
pub fn line(class: &'static str, gutter: Html, text: &str, colours: &Colours) -> Html {
    html! { <li {class}>{ content(gutter, text, colours) }</li> }
}

/// The indentation stands apart, so that a long line wraps below its own start.
pub fn content(gutter: Html, text: &str, colours: &Colours) -> Html {
    let (indent, rest) = text.split_at(text.len() - text.trim_start().len());
    // Only SQL that the reader has typed has no colours.
    let pieces = colours.pieces(rest).unwrap_or_else(|| {
        let (code, comment) = rest.split_at(comment_start(rest, "sql").unwrap_or(rest.len()));
        vec![(b'.', code), (b'c', comment)]
    });
    let pieces = pieces.into_iter();
    let pieces = pieces
        .map(|(letter, piece)| html! { <span class={Colours::class(letter)}>{ piece }</span> });
    html! {
        <>
            <span class="fl-signs">{ gutter }</span>
            <span class="fl-indent">{ indent }</span>
            <code>{ each(pieces) }</code>
        </>
    }
}

/// Code that can't be edited.
pub fn whole(code: &str, colours: &Colours) -> Html {
    let lines = code.lines().map(|text| line("", Html::default(), text, colours));
    html! { <ol class="fl-listing" translate="no">{ each(lines) }</ol> }
}

/// A worker's name on a badge of its colour, as in a figure.
pub fn marker(name: &str, colour: u32) -> Html {
    html! { <b class="fl-marker" data-colour={colour.to_string()}><span>{ name }</span></b> }
}
