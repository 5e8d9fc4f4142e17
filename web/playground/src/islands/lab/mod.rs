//! The lab: a timeline or a program as text, beside its picture. It has a page of its own, and any figure can turn into it.
//!
//! `web/styles/lab.css` arranges the parts. In a narrow place, only one [`Panel`] is seen.

mod action;
mod autosave;
mod bar;
pub mod cases;
mod change;
mod context;
mod figure_editor;
mod foot;
mod head;
mod hooks;
mod machines;
pub mod model;
mod more;
mod names;
mod picture;
mod player;
mod props;
mod rename;
mod share;
mod text;
mod trace;

pub use figure_editor::figure_story::{EditedFigure, story_to_edit};
pub use props::LabProps;
pub use share::{Given, Opened};

use crate::{
    editor::Editor,
    explorer::{Assumed, Start, use_assumptions},
    surface::{
        Surface, use_surface,
        viewport::{WIDTH, use_view},
    },
    ui::{
        hooks::{use_said, use_still_page},
        list::each,
        note::unsaved_warning,
        translatable::translatable,
    },
};
use action::Action;
use autosave::{Autosave, first_model, use_autosave};
use cases::Recognised;
use change::denied;
use context::Context;
use fencelab::store::Policy;
use fencelab_diagram::{
    layout::{Layout, View},
    words::{self as diagram_words},
};
use hooks::{
    use_follow_taps, use_panel_of_case, use_panel_of_opened, use_play, use_scroll_position,
    use_wanted_focus,
};
use model::Model;
use picture::{compare, low_window};
use std::rc::Rc;
use trace::Trace;
use yew::prelude::*;

fencelab::words! {
    /// What a lab shows below its picture. A wide one has the text in sight anyway.
    #[derive(Clone, Copy, PartialEq, Eq, Debug)]
    pub enum Panel;

    Machines = "machines",
    Change = "change",
    Text = "text",
}

/// What the reader has chosen to see. None of it is stored.
#[derive(Clone, Copy, PartialEq)]
struct Screen {
    panel: Panel,
    zoom: f64,
    /// The speed of playback, in percent.
    speed: u32,
    shows_all_rules: bool,
    /// The rare rule that the text had before the reader chose another. Its button stays, as the way back.
    left_rule: Option<Policy>,
    is_more_open: bool,
}

/// What each part of the view needs.
struct LabView<'a> {
    props: &'a LabProps,
    model: &'a UseReducerHandle<Model>,
    context: &'a Context,
    screen: &'a UseStateHandle<Screen>,
    layout: &'a Layout,
    editor: &'a Editor,
    autosave: &'a Rc<Autosave>,
    /// The case that the text comes from.
    case: Option<Recognised<'a>>,
    assumed: Assumed,
    verdicts: &'a Surface,
}

impl LabView<'_> {
    /// A button that is disabled without an action.
    fn button(
        &self,
        name: &'static str,
        label: impl Into<AttrValue>,
        action: Option<Action>,
    ) -> Html {
        let (context, disabled) = (self.context.clone(), action.is_none() || self.props.still);
        let onclick = action.map(|action| Callback::from(move |_| context.tell(action.clone())));
        html! { <button type="button" {name} {disabled} {onclick}>{ label.into() }</button> }
    }

    fn on_click(&self, screen: Screen) -> Callback<MouseEvent> {
        let setter = self.screen.setter();
        Callback::from(move |_| setter.set(screen))
    }
}

/// What "Try every order" assumes for a text, unless its link or the reader says otherwise.
fn start(props: &LabProps, case: Option<&Recognised<'_>>) -> Start {
    let of_case = case.map(|case| case.design.start);
    of_case.unwrap_or(Start { short_pauses: props.short_pauses, ..Start::default() })
}

fn first_panel(props: &LabProps, model: &Model) -> Panel {
    // Whoever opens a figure in the lab has come for its text.
    if props.cases.is_none() {
        return Panel::Text;
    }
    let is_new_story = model.has_no_steps() || *model.text == *model.original;
    let is_tapped = model.story.parsed.figure().has_now();
    if (is_new_story || is_tapped) && !model.is_exploring { Panel::Machines } else { Panel::Change }
}

/// The lab.
#[component]
pub fn LabIsland(props: &LabProps) -> Html {
    let model = use_reducer(|| first_model(props));
    let autosave = use_autosave(props, &model);
    let context = use_lab_context(props, autosave.clone(), &model);
    let context: &Context = &context;
    let [root, figure] = [use_node_ref(), use_node_ref()];
    let [live, pinned, verdicts] = [use_surface(), use_surface(), use_surface()];
    let screen = use_state_eq(|| Screen {
        panel: first_panel(props, &model),
        zoom: 1.0,
        speed: 100,
        shows_all_rules: false,
        left_rule: None,
        is_more_open: false,
    });
    let view = use_view(&figure, WIDTH);
    let lab_width = use_view(&root, WIDTH).width;
    let has_machines = screen.panel == Panel::Machines;
    let height = low_window::use_picture_height(
        view.width,
        props.figure.is_some(),
        has_machines,
        model.is_exploring,
    );
    let layout = model.layout(View { zoom: screen.zoom, height, ..view });
    low_window::use_axis_in_view(&figure, &model, &layout);
    let editor = text::use_text(&model, context);
    let cases = props.cases.as_deref().map_or(&[][..], Vec::as_slice);
    let case = cases::recognise(cases, &model.text);
    cases::use_answer(case.as_ref(), context);
    use_panel_of_case(case.as_ref().map(|it| it.case.title.clone()), &screen);
    use_panel_of_opened(&model, &screen);
    share::use_given(&props.given, &model);
    let assumed = use_assumptions(start(props, case.as_ref()), props.assumptions.clone());
    share::use_changes(&root, &props.name, &model, assumed.for_link());
    let (outcome, impact) = head::outcome(&model, context);
    let said = use_said(&outcome);
    use_still_page(&figure);
    use_scroll_position(&figure, &model.story, &layout);
    let machines_at = has_machines.then(|| model.position().at);
    use_follow_taps(&figure, machines_at, &layout);
    use_play(model.is_playing(), context, screen.speed);
    use_wanted_focus(&root, context, &screen);

    let parts = LabView {
        props,
        model: &model,
        context,
        screen: &screen,
        layout: &layout,
        editor: &editor,
        autosave: &autosave,
        case,
        assumed,
        verdicts: &verdicts,
    };
    let picture = html! {
        <div class="fl-view">
            <figure class="fl-figure" ref={figure} aria-label={diagram_words::words(context.lang).diagram_name}>
                { compare::pinned(&model, &layout, context, &pinned) }
                { picture::live(&model, &layout, context, &live, machines_at) }
            </figure>
        </div>
    };
    let content = match &props.figure {
        Some(edited) => figure_editor::view(&parts, edited, (outcome, impact), picture, &root),
        None => html! {
            <>
                { whole_lab(&parts, head::view(&parts, &outcome, impact), picture, lab_width) }
                { unsaved_warning(autosave.is_saved(), props.lang) }
            </>
        },
    };
    let words = context.words();
    translatable(html! {
        <div class="fl fl-lab" role="group" ref={root.clone()} lang={props.lang.as_tag()} aria-label={words.editor}
            data-key={autosave.key()} data-program={model.document.is_program().then_some("")} data-panel={screen.panel.as_text()}
            data-playing={model.is_playing().then_some("")} onkeydown={shortcuts(context)}>
            <p class="fl-said" role="status" aria-live="polite">{ said }</p>
            <p class="fl-hidden" id={format!("{}-how", context.id)}>{ if model.story.is_of_other_text() { words.text_only } else { words.how } }</p>
            { content }
        </div>
    })
}

fn whole_lab(parts: &LabView, head: Html, picture: Html, lab_width: f64) -> Html {
    let LabView { model, context, .. } = *parts;
    let has_machines = parts.screen.panel == Panel::Machines;
    // A narrow lab shows one panel, and the offer has to be in that one.
    let offer = if parts.screen.panel == Panel::Text { denied::view(parts) } else { None };
    html! {
        <div class="fl-lab-grid">
            { bar::view(parts) }
            { bar::explore_button(parts) }
            { head }
            { picture }
            { player::view(parts) }
            { panel_buttons(parts) }
            <div class="fl-lab-sheet">
                <div class="fl-lab-left">
                    <div class="fl-lab-case">{ cases::view(parts) }</div>
                    { text::view(parts, offer) }
                </div>
                <div class="fl-lab-right">
                    <div class="fl-lab-machines">{ has_machines.then(|| machines::view(parts, lab_width)) }</div>
                    { change::view(parts) }
                    <div>{ (!has_machines || parts.props.still).then(|| trace(model, context)) }</div>
                </div>
            </div>
            { foot::view(parts) }
        </div>
    }
}

fn trace(model: &Model, context: &Context) -> Html {
    let story = model.settled_story();
    let at = model.stand.map(|stand| stand.at);
    html! { <Trace story={story.clone()} {at} blamed={story.blamed(model.lit)} context={context.clone()} /> }
}

#[hook]
fn use_lab_context(
    props: &LabProps,
    autosave: Rc<Autosave>,
    model: &UseReducerHandle<Model>,
) -> Rc<Context> {
    let dispatcher = model.dispatcher();
    use_memo((), |()| {
        let act = Callback::from(move |action: Action| {
            autosave.prepare(&action);
            dispatcher.dispatch(action);
        });
        let id = AttrValue::from(format!("fl-{}-{}", props.lesson, props.name));
        Context::new(props.lang, id, (!props.still).then_some(act))
    })
}

fn panel_buttons(parts: &LabView) -> Html {
    let buttons = Panel::ALL.into_iter().zip(parts.context.words().panels).map(|(panel, label)| {
        let is_shown = parts.screen.panel == panel;
        html! {
            <button type="button" value={panel.as_text()} aria-pressed={is_shown.to_string()} disabled={parts.props.still}
                onclick={parts.on_click(Screen { panel, ..**parts.screen })}>{ label }</button>
        }
    });
    html! { <div class="fl-panels" role="group" aria-label={parts.context.words().below_picture}>{ each(buttons) }</div> }
}

/// Ctrl+Z, Ctrl+Shift+Z and Ctrl+Y for the whole lab, including its editor: text and picture share one history.
fn shortcuts(context: &Context) -> Callback<KeyboardEvent> {
    let context = context.clone();
    Callback::from(move |event: KeyboardEvent| {
        if !(event.ctrl_key() || event.meta_key()) || event.alt_key() {
            return;
        }
        let action = match (event.key().to_ascii_lowercase().as_str(), event.shift_key()) {
            ("z", false) => Action::Undo,
            ("z", true) | ("y", false) => Action::Redo,
            _ => return,
        };
        // Fields for a number or a search use the browser's own undo.
        let field = event.target_dyn_into::<web_sys::HtmlInputElement>();
        if context.act.is_some() && field.is_none_or(|field| field.type_() == "radio") {
            event.prevent_default();
            context.tell(action);
        }
    })
}
