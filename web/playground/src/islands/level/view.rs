//! What the parts of a level's view share.

use super::{
    data::LevelData,
    state::{Act, State},
};
use fencelab::wording::Lang;
use fencelab_lesson::record::Stars;
use yew::prelude::*;

/// What each part of the view needs.
pub struct LevelView<'a> {
    pub state: &'a State,
    pub data: &'a LevelData,
    pub stars: &'a Stars,
    pub lang: Lang,
    pub act: Callback<Act>,
    pub root: &'a NodeRef,
}

impl LevelView<'_> {
    pub fn button(&self, name: &'static str, label: &str, act: Act) -> Html {
        // Unlike `disabled`, it keeps the focus.
        let is_pointless = self.state.is_pointless(act).then_some("true");
        html! {
            <button type="button" {name} disabled={self.data.still} aria-disabled={is_pointless} onclick={self.act.reform(move |_| act)}>{ label }</button>
        }
    }
}
