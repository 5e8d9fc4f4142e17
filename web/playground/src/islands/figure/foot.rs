//! The row of buttons below a figure.

use super::{
    FigureContext,
    state::Action,
    steps::{arrows, has_steps},
};
use crate::ui::{
    events::{FigureState, PageEvent},
    hooks::wants_less_motion,
    storage::Area,
};
use fencelab_diagram::{
    controls::{Act, steps},
    story::is_one_run,
    words::words,
};
use fencelab_lesson::record::{KeptText, key};
use yew::prelude::*;

pub(super) fn view(view: &FigureContext) -> Html {
    let setup = &view.props.setup;
    // Only the site has a lab and an explorer.
    let is_on_site = !setup.is_standalone;
    let exits = is_on_site.then(|| exit_buttons(view));
    html! {
        <div class="fl-foot">
            { play_button(view) }
            { has_steps(view).then(|| arrows(view)) }
            { step_button(view).filter(|_| !setup.is_folded) }
            { edit_button(view) }
            { back_button(view) }
            { is_on_site.then(|| last_version_button(view)) }
            if setup.is_folded {
                <details class="fl-more">
                    <summary>{ words(view.props.lang).more }</summary>
                    <div>{ step_button(view) }{ exits }</div>
                </details>
            } else {
                { exits }
            }
        </div>
    }
}

fn play_button(view: &FigureContext) -> Html {
    let words = words(view.props.lang);
    if view.figure.is_playing() {
        button(words.pause, "fl-main fl-playing", view.props.still, view.on(|_| Act::Pause))
    } else {
        button(words.play, "fl-main", view.props.still, view.on(|_| Act::Play(wants_less_motion())))
    }
}

/// A narrated figure has its arrows instead.
fn step_button(view: &FigureContext) -> Option<Html> {
    if steps::is_narrated(view.figure) {
        return None;
    }
    let onclick = view.on(|_| Act::Step(wants_less_motion()));
    Some(button(words(view.props.lang).step, "", view.props.still, onclick))
}

/// Leads from a part of the story to the whole picture, and from there to the figure as the page has it.
fn back_button(view: &FigureContext) -> Html {
    let words = words(view.props.lang);
    if view.figure.playing.is_none() || view.state.broken_text.is_some() {
        let is_disabled = view.props.still || !view.state.can_reset();
        return button(words.reset, "fl-back", is_disabled, view.on(|_| Act::Reset));
    }
    if steps::is_narrated(view.figure) {
        return button(words.show_all, "fl-back fl-show-all", false, view.on(|_| Act::Stop));
    }
    button(words.stop, "fl-back", false, view.on(|_| Act::Stop))
}

/// On the site, "Edit" asks the page for the lab's editor (`web/styles/figure-editor.css` says which pages hide it).
/// Elsewhere it opens the figure's own text area, if that has one.
fn edit_button(view: &FigureContext) -> Option<Html> {
    let FigureContext { figure, props, .. } = *view;
    let label = words(props.lang).edit;
    if !props.setup.is_standalone {
        let state = FigureState {
            text: figure.text().to_owned(),
            is_retold: figure.is_retold(),
            slider: figure.slider.handle(),
            typed: None,
        };
        return Some(button(
            label,
            "fl-edit",
            props.still,
            PageEvent::Edit(state).on_click(view.root),
        ));
    }

    props.find_mistakes.as_ref()?;
    let onclick = view.dispatch.reform(|_| Action::ToggleEditor);
    let is_open = view.state.is_editor_open.to_string();
    Some(
        html! { <button type="button" class="fl-edit" aria-expanded={is_open} {onclick}>{ label }</button> },
    )
}

/// Opens what the reader has last made of this figure in the lab.
fn last_version_button(view: &FigureContext) -> Html {
    let props = view.props;
    let kept = KeptText::load(&Area::Browser, &key::edit(&props.lesson, &props.name));
    let has_own = !props.still && kept.last_version().is_some_and(|own| own != view.figure.text());
    let class = if has_own { "" } else { "fl-hidden" };
    button(words(props.lang).own, class, props.still, PageEvent::Open(None).on_click(view.root))
}

/// The buttons to the explorer and the lab.
fn exit_buttons(view: &FigureContext) -> Html {
    let words = words(view.props.lang);
    let text = view.figure.text();
    let on_explore = PageEvent::Explore(text.to_owned()).on_click(view.root);
    let on_open = PageEvent::Open(Some(text.to_owned())).on_click(view.root);
    let explore_class = if is_one_run(text) { "fl-hidden" } else { "fl-break" };
    html! {
        <>
            { button(words.explore, explore_class, view.props.still, on_explore) }
            { button(words.lab, "fl-open", view.props.still, on_open) }
        </>
    }
}

fn button(
    label: &'static str,
    class: &'static str,
    disabled: bool,
    onclick: Callback<MouseEvent>,
) -> Html {
    html! { <button type="button" {class} {disabled} {onclick}>{ label }</button> }
}
