//! A figure's buttons: what a store checks, or whether the author's solution is on.

use super::{
    plan::Setting,
    state::{Act, Figure},
    words::{self, words},
};
use crate::ui::list::each;
use fencelab::wording::{self, Lang};
use yew::prelude::*;

/// One button for each setting. `id` is unique on the page.
pub fn view(figure: &Figure, id: &str, act: &Callback<Act>, lang: Lang) -> Html {
    let (name, settings) = settings(figure, lang);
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

/// What the buttons are about, and each setting with its label.
fn settings(figure: &Figure, lang: Lang) -> (String, Vec<(Setting, String)>) {
    if let Some(label) = figure.fix() {
        let off = (Setting::Fixed(false), words(lang).unfixed.to_owned());
        return (label.to_owned(), vec![off, (Setting::Fixed(true), label.to_owned())]);
    }
    let Some(switch) = &figure.switch else { return Default::default() };
    let settings = switch.policies.iter().map(|&policy| {
        let label = if switch.is_toggle() {
            words::policy(policy, lang)
        } else {
            wording::policy(policy, lang)
        };
        (Setting::Checks(policy), label.to_owned())
    });
    let store = figure.picture.cast().store(switch.store).to_string();
    (words::checks(&store, lang), settings.collect())
}
