//! One listing, with a marker at each worker's line.

use super::{
    state::Act,
    view::LevelView,
    words::{self, words},
};
use crate::ui::{
    list::each,
    listing::{content, line, marker},
    storage::Area,
};
use fencelab::ids::ClientId;
use fencelab_diagram::paint::colour;
use fencelab_lesson::{
    level::Language,
    record::{Store, key},
};
use yew::prelude::*;

fn name(language: Language) -> &'static str {
    match language {
        Language::Python => "Python",
        Language::Java => "Java",
    }
}

/// A button for each language, if there are several.
pub fn languages(LevelView { state, data, lang, act, .. }: &LevelView) -> Html {
    let (all, now) = (&state.version().listings, state.listing(state.version()).language);
    let buttons = all.iter().filter(|_| all.len() > 1).map(|listing| {
        let language = listing.language;
        let onclick = act.reform(move |_| {
            Area::Browser.save(key::CODE_LANGUAGE, language.as_text());
            Act::Speak(language)
        });
        html! {
            <button type="button" disabled={data.still} aria-pressed={(language == now).to_string()} {onclick}>{ name(language) }</button>
        }
    });
    html! { <div class="fl-languages" role="group" aria-label={words(*lang).code_language}>{ each(buttons) }</div> }
}

/// The listing of the version that's shown. While the reader chooses a line, each is a button.
pub fn view(LevelView { state, data, act, .. }: &LevelView) -> Html {
    let listing = state.listing(state.version());
    let workers = state.position.iter().flat_map(|it| &it.workers);
    let at: Vec<_> = workers.map(|it| listing.line_of(it.line?)).collect();
    let lines = listing.code.lines().enumerate().map(|(number, text)| {
        if state.is_pointing && !text.is_empty() {
            let onclick = act.reform(move |_| Act::Point(number));
            return html! {
                <li><button type="button" name="line" value={number.to_string()} {onclick}>{ content(Html::default(), text, &data.colours) }</button></li>
            };
        }
        let here = (0..).map(ClientId).zip(&at).filter(|(_, line)| **line == Some(number));
        let markers = here.clone().map(|(client, _)| marker(&words::name(state, client.index()), colour(client)));
        let class = if here.clone().next().is_some() { "fl-at" } else { "" };
        line(class, each(markers), text, &data.colours)
    });
    html! { <ol class="fl-listing" translate="no">{ each(lines) }</ol> }
}

/// How far the code can be trusted.
pub fn checked(LevelView { state, data, lang, .. }: &LevelView) -> Html {
    let listing = state.listing(state.version());
    if listing.source.starts_with("https://") {
        html! {
            <a href={listing.source.clone()} target="_blank" rel="noopener">
                { words(*lang).read_not_run }
            </a>
        }
    } else if data.is_run && listing.language == Language::Python {
        html! { <span>{ words(*lang).is_run }</span> }
    } else {
        html! { <span /> }
    }
}
