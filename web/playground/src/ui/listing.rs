//! The lines of a listing, and the markers of workers.

use super::list::each;
use fencelab_lesson::Colours;
use yew::prelude::*;

/// A line in a list.
pub fn line(class: &'static str, gutter: Html, text: &str, colours: &Colours) -> Html {
    html! { <li {class}>{ content(gutter, text, colours) }</li> }
}

/// The indentation stands apart, so that a long line wraps below its own start.
pub fn content(gutter: Html, text: &str, colours: &Colours) -> Html {
    let (indent, rest) = text.split_at(text.len() - text.trim_start().len());
    let pieces = colours.pieces(rest).unwrap_or_else(|| vec![(b'.', rest)]);
    html! {
        <>
            <span class="fl-signs">{ gutter }</span>
            <span class="fl-indent">{ indent }</span>
            <code>{ coloured(pieces) }</code>
        </>
    }
}

/// Takes the pieces of a line, each with its letter of [`Colours`].
pub fn coloured(pieces: Vec<(u8, &str)>) -> Html {
    let pieces = pieces.into_iter();
    each(
        pieces
            .map(|(letter, piece)| html! { <span class={Colours::class(letter)}>{ piece }</span> }),
    )
}

/// Code that can't be edited.
pub fn whole(code: &str, colours: &Colours) -> Html {
    let lines = code.lines().map(|text| line("", Html::default(), text, colours));
    html! { <ol class="fl-listing" translate="no">{ each(lines) }</ol> }
}

/// A patch: lines that each begin with `+`, `-` or a space.
pub fn diff(diff: &str, colours: &Colours) -> Html {
    let depth = |line: &str| line[1..].len() - line[1..].trim_start_matches(' ').len();
    let common = diff.lines().map(depth).min().unwrap_or(0);
    let lines = diff.lines().map(|text| {
        let (class, sign) = match &text[..1] {
            "+" => ("fl-added", "+"),
            "-" => ("fl-removed", "−"),
            _ => ("", " "),
        };
        line(class, html! { <b>{ sign }</b> }, &text[1 + common..], colours)
    });
    html! { <ol class="fl-listing fl-diff" translate="no">{ each(lines) }</ol> }
}

/// A worker's name on a badge of its colour, as in a figure.
pub fn marker(name: &str, colour: u32) -> Html {
    html! { <b class="fl-marker" data-colour={colour.to_string()}><span>{ name }</span></b> }
}
