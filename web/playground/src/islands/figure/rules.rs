//! A figure's buttons: what a store checks, and whether the author's solution is on.

use super::FigureContext;
use crate::{figures::FigureProps, ui::list::each};
use fencelab_diagram::controls::Act;
use yew::prelude::*;

/// One button for each setting.
pub(super) fn view(view: &FigureContext) -> Html {
    let FigureProps { lesson, name, lang, .. } = view.props;
    let (label, settings) = view.figure.buttons(*lang);
    if settings.is_empty() {
        return html! { <div class="fl-switch" /> };
    }

    let group = format!("fl-{lesson}-{name}-{}", lang.as_tag());
    let buttons = settings.into_iter().map(|(setting, label)| {
        let checked = view.figure.setting() == Some(setting);
        let onchange = view.on(move |_: Event| Act::Switch(setting));
        html! {
            <label>
                <input type="radio" name={group.clone()} {checked} {onchange} />
                <span>{ label }</span>
            </label>
        }
    });
    html! { <div class="fl-switch" role="radiogroup" aria-label={label}>{ each(buttons) }</div> }
}
