//! The field for the script, its keys, and the buttons and hints beside it.

use super::{ChallengeScreen, state::Act, words::words};
use crate::{
    sql::{editor, highlight},
    ui::{list::each, spans::with_code},
};
use std::cmp::Ordering;
use yew::prelude::*;

pub fn view(ChallengeScreen { data, lang, sql, .. }: &ChallengeScreen) -> Html {
    // The arrow keys move within the row, so that Tab needn't pass each key.
    let keys = |texts: &[String], is_first_row: bool| {
        let keys = texts.iter().enumerate().map(|(place, text)| {
            let tabindex = if is_first_row && place == 0 { "0" } else { "-1" };
            html! { <button type="button" {tabindex} disabled={data.still}>{ text }</button> }
        });
        html! { <div>{ each(keys) }</div> }
    };
    html! {
        <div class="fl-sql-editor" translate="no">
            { editor::view(sql, None) }
            <div class="fl-sql-keys" role="toolbar" aria-label={words(*lang).insert_keys}>
                { keys(&data.challenge.names, true) }{ keys(&data.challenge.keywords, false) }
            </div>
        </div>
    }
}

pub fn buttons(parts: &ChallengeScreen) -> Html {
    let ChallengeScreen { state, data, lang, .. } = *parts;
    let hint = match state.hints.cmp(&data.challenge.hints.len()) {
        Ordering::Less => words(lang).hint,
        Ordering::Equal => words(lang).show_solution,
        Ordering::Greater => words(lang).hide_hints,
    };
    html! { <>{ parts.sql.check_button() }{ parts.button("hint", hint, Act::Hint) }</> }
}

/// From the idea to one solution.
pub fn hints(ChallengeScreen { state, data, .. }: &ChallengeScreen) -> Html {
    let challenge = &data.challenge;
    let hints = challenge.hints.iter().map(|hint| with_code(hint));
    let solution = challenge.fixes.iter().take(1).map(|fix| highlight::whole(&fix.script));
    let shown = hints.chain(solution).take(state.hints).map(|hint| html! { <li>{ hint }</li> });
    html! { <ol class="fl-sql-hints" aria-live="polite">{ each(shown) }</ol> }
}
