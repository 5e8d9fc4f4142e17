//! The list of keyboard shortcuts.

use crate::{islands::lab::context::Context, ui::list::each};
use yew::prelude::*;

pub fn view(context: &Context) -> Html {
    let items = context.words().keys.iter().map(|(key, does)| {
        html! { <div key={*key}><dt><kbd translate="no">{ *key }</kbd></dt><dd>{ *does }</dd></div> }
    });
    html! { <dl class="fl-keys">{ each(items) }</dl> }
}
