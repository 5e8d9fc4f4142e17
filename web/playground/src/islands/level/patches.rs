//! The patches to choose from, as diffs.

use super::{state::Act, view::LevelView};
use crate::ui::{list::each, listing::diff};
use yew::prelude::*;

pub fn view(LevelView { state, data, lang, act, .. }: &LevelView) -> Html {
    let patches = data.level.versions.iter().enumerate().skip(1).map(|(place, version)| {
        let listing = state.listing(version);
        html! {
            <li>
                <button type="button" name="patch" value={version.id.clone()} onclick={act.reform(move |_| Act::Patch(place))}>
                    { version.title.in_lang(*lang) }
                </button>
                { diff(&listing.diff, &data.colours) }
            </li>
        }
    });
    html! { <ul class="fl-patches">{ each(patches) }</ul> }
}
