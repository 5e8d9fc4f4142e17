//! The three machines in a lesson, or in somebody's own page: the reader is the workers, and may have tasks.

mod answer;
mod progress;
mod state;
mod tasks;
#[cfg(test)]
mod tests;

pub use answer::AnswerBoard;

use crate::{
    figures::FigureProps,
    machines::{Machines, words::words},
    ui::{
        note::unsaved_warning, share::use_changes, text_area::text_area, translatable::translatable,
    },
};
use fencelab::printable::visible;
use fencelab_diagram::controls::text_mistakes;
use state::{Action, State};
use yew::prelude::*;

/// The machines, with their picture and their text.
#[component]
pub fn MachinesIsland(props: &FigureProps) -> Html {
    let state = use_reducer(|| State::new(props).kept_in_lesson(props));
    let dispatcher = state.dispatcher();
    let dispatch = use_callback((), move |action, ()| dispatcher.dispatch(action));
    let root = use_node_ref();
    use_changes(&root, state.typed.text(), state.story.headline.as_text(), false);

    let lang = props.lang;
    let title = state.typed.figure().title.as_deref().map(visible);
    let editor = state.is_editor_open.then(|| {
        text_area(
            state.text(),
            text_mistakes(state.text(), lang),
            lang,
            &dispatch.reform(Action::Type),
        )
    });
    translatable(html! {
        <div class="fl-fig fl-by-hand" ref={root} lang={lang.as_tag()}>
            <p class="fl-fig-title" hidden={title.is_none()}>{ title.unwrap_or_default() }</p>
            { tasks::view(props, &state, &dispatch) }
            { machines(props, &state, &dispatch, props.setup.tasks.is_empty()) }
            <div class="fl-foot">
                { step_buttons(props, &state, &dispatch) }
                <button type="button" name="text" aria-expanded={state.is_editor_open.to_string()} disabled={props.still}
                    onclick={dispatch.reform(|_| Action::ToggleEditor)}>{ words(lang).edit_text }</button>
            </div>
            <div>{ editor }</div>
            { unsaved_warning(state.is_saved, lang) }
        </div>
    })
}

fn machines(
    props: &FigureProps,
    state: &State,
    dispatch: &Callback<Action>,
    has_more: bool,
) -> Html {
    let obstacle = state.broken_text.as_ref().map(|_| words(props.lang).repair_text);
    html! {
        <Machines lang={props.lang} id={format!("fl-{}-{}", props.lesson, props.name)} shown={state.shown()}
            setup={props.setup.clone()} has_picture=true has_switches=true {has_more} obstacle={obstacle.map(AttrValue::from)}
            on_tap={(!props.still).then(|| dispatch.reform(Action::Tap))} />
    }
}

fn step_buttons(props: &FigureProps, state: &State, dispatch: &Callback<Action>) -> Html {
    let words = words(props.lang);
    // As in the boxes, a button that can't be used keeps the keyboard's focus.
    let button = |name: &'static str,
                  label: &'static str,
                  is_allowed: bool,
                  action: fn() -> Action| {
        let onclick = (is_allowed && !props.still).then(|| dispatch.reform(move |_| action()));
        html! { <button type="button" {name} aria-disabled={onclick.is_none().then_some("true")} {onclick}>{ label }</button> }
    };
    let start_over =
        if state.is_at_start() && state.has_steps() { words.clear } else { words.start_over };
    html! {
        <>
            { button("undo", words.undo, state.can_undo(), || Action::Undo) }
            { button("start-over", start_over, state.has_steps() || !state.is_at_start(), || Action::StartOver) }
        </>
    }
}
