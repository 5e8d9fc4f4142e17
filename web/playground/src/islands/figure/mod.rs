//! A figure: one timeline with its outcome, a slider, a switch, and perhaps numbered steps and a text area.
//!
//! [`FigureIsland`] has one [`State`], which only an [`Action`] changes (`state.rs`). Its timers, and what it tells its
//! page, are hooks (`effects.rs`). Each other file draws one part, from a [`FigureContext`].

mod effects;
mod foot;
mod outcome;
mod picture;
mod rules;
mod state;
mod steps;
#[cfg(test)]
mod tests;
#[cfg(feature = "csr")]
pub mod warm_up;

use crate::{
    figures::FigureProps,
    surface::{use_surface, viewport::use_view},
    ui::{
        hooks::{use_said, use_still_page},
        text_area::text_area,
        translatable::translatable,
    },
};
use fencelab::printable::visible;
use fencelab_diagram::controls::{Act, Figure, TaskLine, steps::is_narrated};
use state::{Action, State};
use yew::prelude::*;

/// A figure.
#[component]
pub fn FigureIsland(props: &FigureProps) -> Html {
    let state = use_reducer(|| State::new(props));
    let dispatcher = state.dispatcher();
    let dispatch = use_callback((), move |action, ()| dispatcher.dispatch(action));
    let root = use_node_ref();
    let view = FigureContext { props, state: &state, figure: &state.figure, dispatch, root: &root };

    let picture_place = use_node_ref();
    let surface = use_surface();
    let width = use_view(&picture_place, props.width).width;
    use_still_page(&picture_place);

    effects::use_timers(&view);
    effects::use_page_requests(&view);
    effects::use_page_reports(&view);
    let announcement = use_said(&outcome::announcement(&view));

    let task = view.figure.task(props.lang);
    let Introduction { above, below } = introduction(&view, &task);
    let has_mistakes = !view.figure.story.parsed.is_readable();
    translatable(html! {
        <div class={classes(&view)} role="group" ref={root.clone()} lang={props.lang.as_tag()}
            aria-label={task.text()} data-mistakes={has_mistakes.then_some("")}>
            if let Some(title) = &view.figure.story.parsed.figure().title {
                <p class="fl-fig-title">{ visible(title) }</p>
            }
            { above }
            { outcome::view(&view) }
            <p class="fl-said" role="status" aria-live="polite">{ announcement }</p>
            { picture::view(&view, &surface, picture_place, width) }
            { below }
            { rules::view(&view) }
            { foot::view(&view) }
            { editor(&view) }
            <div class="fl-explore-part"></div>
        </div>
    })
}

/// What each part of a figure is drawn from.
struct FigureContext<'a> {
    props: &'a FigureProps,
    state: &'a State,
    /// That of the state.
    figure: &'a Figure,
    dispatch: Callback<Action>,
    /// The element from which events reach the page.
    root: &'a NodeRef,
}

impl FigureContext<'_> {
    /// A listener that uses one of the figure's controls.
    fn on<Input>(&self, act: impl Fn(Input) -> Act + 'static) -> Callback<Input> {
        self.dispatch.reform(move |input| Action::Control(act(input)))
    }
}

/// What stands around the outcome and the picture.
struct Introduction {
    above: Option<Html>,
    below: Option<Html>,
}

/// The task stands with its controls. In a blog, or in place of a hidden outcome, it introduces the picture. Steps do
/// that too.
fn introduction(view: &FigureContext, task: &TaskLine) -> Introduction {
    let setup = &view.props.setup;
    let TaskLine { ours, authors } = task;
    let task = html! { <p class="fl-do"><span class="fl-ours">{ ours }</span>{ authors }</p> };
    if steps::has_steps(view) {
        Introduction { above: Some(steps::list(view)), below: Some(steps::caption(view, task)) }
    } else if setup.is_standalone || setup.hides_outcome {
        Introduction { above: Some(task), below: None }
    } else {
        Introduction { above: None, below: Some(task) }
    }
}

/// The text area of an `editable` element.
fn editor(view: &FigureContext) -> Option<Html> {
    let find_mistakes = view.props.find_mistakes.as_ref().filter(|_| view.state.is_editor_open)?;
    let text = view.state.text();
    let mistakes = find_mistakes.emit(text.to_owned());
    Some(text_area(text, mistakes, view.props.lang, &view.dispatch.reform(Action::Type)))
}

fn classes(view: &FigureContext) -> Classes {
    classes!(
        "fl-fig",
        steps::has_steps(view).then_some("fl-with-steps"),
        is_narrated(view.figure).then_some("fl-narrated"),
        view.props.still.then_some("fl-still"),
        view.figure.has_promise().then_some("fl-promised"),
        view.figure.is_retold().then_some("fl-retold"),
        view.figure.is_revealing().then_some("fl-revealing")
    )
}
