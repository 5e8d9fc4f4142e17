//! A figure's buttons: what a store checks, and whether the author's solution is on.

use crate::ui::list::each;
use fencelab::wording::Lang;
use fencelab_diagram::controls::{Act, Figure};
use yew::prelude::*;

/// One button for each setting. `id` is unique on the page.
pub fn view(figure: &Figure, id: &str, act: &Callback<Act>, lang: Lang) -> Html {
    let (name, settings) = figure.buttons(lang);
    if settings.is_empty() {
        return html! { <div class="fl-switch" /> };
    }
    let buttons = settings.into_iter().map(|(setting, label)| {
        let onchange = act.reform(move |_: Event| Act::Switch(setting));
        html! {
            <label>
                <input type="radio" name={id.to_owned()} checked={figure.setting() == Some(setting)} {onchange} />
                <span>{ label }</span>
            </label>
        }
    });
    html! { <div class="fl-switch" role="radiogroup" aria-label={name}>{ each(buttons) }</div> }
}
