//! The tools that readers need now and then, folded away. They're drawn only while they're seen.

mod keys_list;
mod legend;
mod options;
mod verdicts;

use super::{LabView, Screen, action::Action, change::inspector, player};
use web_sys::Element;
use yew::prelude::*;

/// The factor of one zoom step.
const ZOOM: f64 = 1.5;
/// The maximum width of a diagram, relative to its place.
const ZOOM_MAX: f64 = 40.0;

pub(super) fn view(parts: &LabView) -> Html {
    let (screen, setter) = (**parts.screen, parts.screen.setter());
    let ontoggle = Callback::from(move |event: Event| {
        let is_more_open = event.target_unchecked_into::<Element>().has_attribute("open");
        setter.set(Screen { is_more_open, ..screen });
    });
    let [verdicts, settings, keys] = parts.context.words().more_titles;
    let LabView { model, context, .. } = *parts;
    // Paper and the static page have the verdicts, too.
    let has_verdicts = screen.is_more_open || parts.props.still || parts.layout.view.all;
    let verdicts = has_verdicts.then(|| {
        let list = parts.verdicts.show(
            html! { <div /> },
            verdicts::view(model, context),
            Some(verdicts::listener(model, context)),
        );
        html! { <><h2 class="fl-title">{ verdicts }</h2>{ list }</> }
    });
    let rest = screen.is_more_open.then(|| {
        html! {
            <>
                <p class="fl-changes">{ inspector::changes(model, context) }</p>
                <h2 class="fl-title">{ settings }</h2>
                { player::speeds(parts) }
                { options::view(model, context) }
                <h2 class="fl-title fl-keys-title" tabindex="-1">{ keys }</h2>
                { keys_list::view(context) }
                { legend::view(context) }
            </>
        }
    });
    html! {
        <details class="fl-lab-more" open={screen.is_more_open} {ontoggle}>
            <summary>{ context.words().more }</summary>
            <div class="fl-tools">{ screen.is_more_open.then(|| tools(parts)) }</div>
            <div>{ verdicts }</div>
            <div class="fl-lab-rare">{ rest }</div>
        </details>
    }
}

fn tools(parts: &LabView) -> Html {
    let (model, words, screen) = (parts.model, parts.context.words(), **parts.screen);
    let is_pinned = model.pinned.is_some();
    let is_changed = *model.text != *model.original;
    let can_shrink = parts.layout.scrolls() && screen.zoom > 1.0;
    let take = model
        .example
        .as_ref()
        .map(|_| parts.button("take", words.take_example, Some(Action::TakeExample)));
    html! {
        <>
            { parts.button("compare", if is_pinned { words.unpin } else { words.pin }, Some(Action::Pin(!is_pinned))) }
            { parts.button("reset", words.reset, is_changed.then_some(Action::Reset)) }
            { zoom_button(parts, words.zoom_out, can_shrink.then(|| (screen.zoom / ZOOM).max(1.0))) }
            { zoom_button(parts, words.zoom_in, (screen.zoom < ZOOM_MAX).then_some(screen.zoom * ZOOM)) }
            <span>{ take }</span>
        </>
    }
}

fn zoom_button(parts: &LabView, label: &'static str, to: Option<f64>) -> Html {
    let onclick = to.map(|zoom| parts.on_click(Screen { zoom, ..**parts.screen }));
    html! { <button type="button" disabled={to.is_none()} {onclick}>{ label }</button> }
}
