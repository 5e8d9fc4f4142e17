//! A challenge's rows, and its screen for an order that breaks the script.

use super::{
    ChallengeScreen,
    state::{Act, Stage},
    words::words,
};
use crate::sql::{replay::Replay, tables};
use yew::prelude::*;

fn replay<'p>(parts: &ChallengeScreen<'p>) -> Option<Replay<'p>> {
    Replay::of(&parts.state.check).filter(|_| parts.state.stage == Stage::Replay)
}

/// Above the script: the rows and requests of the order that is being replayed, or else the challenge's own.
pub fn at_hand(parts: &ChallengeScreen) -> Html {
    let challenge = &parts.data.challenge;
    let replay = replay(parts);
    let about = replay.filter(|replay| replay.example.further_data.is_some()).map(|_| {
        html! { <p class="fl-further">{ words(parts.lang).further_data }</p> }
    });
    let rows = match replay {
        Some(replay) => replay.at_hand(),
        None => tables::at_hand(&challenge.tables, false, &challenge.requests),
    };
    html! { <><div>{ about }</div>{ rows }</> }
}

pub fn listing(parts: &ChallengeScreen) -> Html {
    let Some(replay) = replay(parts) else { return html! { <span /> } };
    replay.listing(&parts.state.check.script)
}

pub fn buttons(parts: &ChallengeScreen) -> Html {
    let steps = replay(parts).map(|replay| replay.buttons(&parts.sql));
    let edit = parts.button("edit", words(parts.lang).edit_script, Act::EndReplay);
    html! { <>{ steps }{ edit }</> }
}

/// The current event, the result beside the right one, and the whole order.
pub fn order(parts: &ChallengeScreen) -> Html {
    let lang = parts.lang;
    let Some(replay) = replay(parts) else { return html! { <span /> } };
    let results = replay.results([words(lang).result, words(lang).right_result].map(str::to_owned));
    html! {
        <>
            { replay.current_event(lang) }
            { results.unwrap_or_else(|| replay.note()) }
            { replay.order(lang) }
        </>
    }
}
