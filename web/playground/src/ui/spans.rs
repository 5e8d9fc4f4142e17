//! Inline code and other Markdown in the texts of a question or a challenge.

use super::list::each;
use fencelab_lesson::{Passage, Span, code_spans};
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

/// A text from a quiz block. It may stand in a paragraph or a label, so the style sheet makes its lines.
pub fn passages(passages: &[Passage]) -> Html {
    each(passages.iter().map(|passage| match passage {
        Passage::Paragraph { spans } => html! { <span class="fl-passage">{ styled(spans) }</span> },
        Passage::Quotation { spans } => html! { <span class="fl-passage fl-quotation">{ styled(spans) }</span> },
        Passage::ListItem { marker, spans } => html! {
            <span class="fl-passage fl-list-item"><span>{ marker }</span><span>{ styled(spans) }</span></span>
        },
        Passage::Listing { code } => html! { <code class="fl-passage fl-code-lines" translate="no">{ code }</code> },
        Passage::Table { rows, .. } => table(rows),
    }))
}

/// An HTML parser would end the paragraph at a `<table>`.
fn table(rows: &[Vec<Vec<Span>>]) -> Html {
    let rows = rows.iter().enumerate().map(|(place, cells)| {
        let role = if place == 0 { "columnheader" } else { "cell" };
        let cells = cells.iter().map(|cell| html! { <span {role}>{ styled(cell) }</span> });
        html! { <span role="row">{ each(cells) }</span> }
    });
    html! { <span class="fl-passage fl-table"><span role="table">{ each(rows) }</span></span> }
}

fn styled(spans: &[Span]) -> Html {
    each(spans.iter().map(|Span { text, is_code, is_strong, is_emphasised, link, picture }| {
        let mut view = if let Some(src) = picture.clone() {
            html! { <img class="fl-picture" {src} alt={text.clone()} /> }
        } else if *is_code {
            html! { <code translate="no">{ text }</code> }
        } else {
            text.into()
        };
        if *is_strong {
            view = html! { <strong>{ view }</strong> };
        }
        if *is_emphasised {
            view = html! { <em>{ view }</em> };
        }
        // The page may not have saved the reader's answers.
        if let Some(href) = link.clone() {
            view = html! { <a {href} target="_blank" rel="noopener">{ view }</a> };
        }
        view
    }))
}
