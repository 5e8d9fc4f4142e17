//! The timeline editor: the diagram and everything around it.

mod compare;
mod editor;
mod hooks;
mod inspector;
mod keys_list;
mod menu;
pub mod model;
mod moment;
mod number;
mod options;
mod policy;
#[cfg(feature = "csr")]
pub mod props;
mod share;
mod tabs;
mod toolbar;
mod trace;
mod verdicts;

pub use share::{Given, Opened};

use crate::{
    draw::{
        action::Action,
        context::Context,
        diagram::{self, Canvas, Controls, Reveal},
        layout::{Layout, View},
        picture::Picture,
        shape::{Shape, use_easel},
        viewport::{WIDTH, use_view},
    },
    ui::{
        hooks::{use_said, use_still_page},
        note::note,
        share::tell,
        storage::{self, replaced_key},
        translatable::translatable,
        words,
    },
};
use fencelab::{verdict::Impact, wording::Lang};
use hooks::{use_autosave, use_play, use_steady_middle, use_wanted_focus};
use model::Model;
use tabs::{Tab, Tabs};
use toolbar::Zoom;
use yew::prelude::*;

/// The properties of a timeline editor.
#[derive(Clone, PartialEq, Properties)]
pub struct TimelineProps {
    /// The language.
    pub lang: Lang,
    /// The id of the lesson.
    pub lesson: String,
    /// The name of the timeline within the lesson. Both are part of the storage key.
    pub name: String,
    /// The lesson's text.
    pub text: String,
    /// The content of a permalink. Such a timeline is saved in the address, not in local storage.
    #[prop_or_default]
    pub opened: Option<Opened>,
    /// The last text that the page passed in.
    #[prop_or_default]
    pub given: Option<Given>,
    /// The address of the syntax reference, if the site has one.
    #[prop_or_default]
    pub syntax: Option<AttrValue>,
    /// Whether to render a static diagram, without controls.
    #[prop_or_default]
    pub still: bool,
}

/// The timeline editor.
#[component]
pub fn TimelineIsland(props: &TimelineProps) -> Html {
    // The storage key of the reader's version. A timeline from a permalink is saved in the address instead.
    let key = (!props.still && props.opened.is_none())
        .then(|| format!("fencelab:1:{}:{}", props.lesson, props.name));
    let model = use_reducer(|| {
        if let Some(opened) = &props.opened {
            return opened.model(&props.text);
        }
        let kept = key.as_deref().and_then(storage::load);
        let replaced = key.as_deref().and_then(|key| storage::load(&replaced_key(key)));
        Model::new(&props.text, kept.as_deref().unwrap_or(&props.text)).after(replaced)
    });
    let act = {
        let (dispatcher, key) = (model.dispatcher(), key.clone());
        use_callback((), move |action: Action, ()| {
            // Save what was typed before parsing and running it: if that fails, the text is safe.
            // `use_autosave` reports whether it was saved.
            if let (Action::Type(text), Some(key)) = (&action, &key) {
                let _ = storage::save(key, text);
            }
            dispatcher.dispatch(action);
        })
    };
    let context = {
        let id = AttrValue::from(format!("fl-{}-{}", props.lesson, props.name));
        let (lang, still) = (props.lang, props.still);
        use_memo((), move |()| Context::new(lang, id, (!still).then_some(act)))
    };
    let context: &Context = &context;
    let [root, figure] = [use_node_ref(), use_node_ref()];
    let [live, pinned, verdicts] = [use_easel(), use_easel(), use_easel()];
    let zoom = use_state_eq(|| 1.0_f64);
    let speed = use_state_eq(|| 100_u32);
    let tab = use_state_eq(|| Tab::Verdicts);
    let is_unfolded = use_state_eq(|| false);
    let view = View { zoom: *zoom, ..use_view(&figure, WIDTH) };
    share::use_given(&props.given, &model);
    share::use_changes(&root, &props.name, &model);
    let saved = use_autosave(key.as_deref(), &model);
    let is_program = model.picture.is_of_program();
    let (outcome, impact) = outcome(&model.picture, context);
    let said = use_said(&outcome);
    let layout = model.layout(view);
    use_still_page(&figure);
    use_steady_middle(&figure, layout.width);
    use_play(&model, context, *speed);
    use_wanted_focus(&root, context);

    let is_pinned = model.pinned.is_some();
    // Below the answer about every order, the style sheet folds a program's one run away until something needs it.
    let needs_run =
        *is_unfolded || is_pinned || model.stand.is_some() || model.lit.is_some() || *zoom > 1.0;
    let tabs = Tabs { open: &tab, speed: &speed, name: &props.name, verdicts: &verdicts };
    let live_part = html! {
        <div class="fl-live-part">
            <p class={if is_pinned { "fl-which" } else { "fl-hidden" }}>
                if is_pinned { { compare::title(context.words().now, &model.picture, props.lang) } } else { <span /> }
            </p>
        </div>
    };
    translatable(html! {
        <div class="fl" role="group" ref={root.clone()} lang={props.lang.as_tag()} aria-label={context.words().editor}
            data-key={key} data-program={is_program.then_some("")} data-foldable={(is_program && !needs_run).then_some("")}
            onkeydown={shortcuts(context)}>
            <p class="fl-said" role="status" aria-live="polite">{ said }</p>
            <div class="fl-view">
                <div class="fl-head">
                    { headline(&model, &outcome, impact) }
                    <div class="fl-unfold">{ context.controls(|| unfold(&is_unfolded, context)) }</div>
                    <div class="fl-link-part">{ context.controls(|| html! { <>{ explore(&root, &model, context) }{ share::link(&props.name, &model, context) }</> }) }</div>
                </div>
                <div class="fl-mistake-part">{ editor::first_error(&model.document, props.lang) }</div>
                <figure class="fl-figure" ref={figure} aria-label={words::diagram_name(context.lang)}>
                    { compare::pinned(&model, &layout, context, &pinned) }
                    { live.show(live_part, picture(&model, &layout, context)) }
                </figure>
                <div class="fl-menu-part">{ menu::view(&model, context) }</div>
            </div>
            <div class="fl-explore-part"></div>
            <p class="fl-hidden" id={format!("{}-how", context.id)}>{ if is_program { context.words().text_only } else { context.words().how } }</p>
            <div class="fl-bench">
                <div class="fl-inspector">
                    <div class="fl-tools">{ context.controls(|| toolbar::view(&model, context, &Zoom::of(&zoom, &layout))) }</div>
                    <div class="fl-difference">{ compare::difference(&model, context) }</div>
                    { inspector::view(&model, context) }
                    <div class="fl-policies">{ policy::view(&model, context) }</div>
                </div>
                <div class="fl-text-part">
                    <editor::Editor original={model.original.clone()} document={model.calm_document().clone()} picture={model.calm_picture().clone()}
                        lit_line={model.lit_line()} syntax={props.syntax.clone()} context={context.clone()} />
                    { notes(&model, saved, context) }
                </div>
            </div>
            { tabs::view(&model, context, &tabs) }
        </div>
    })
}

/// The diagram, with controls unless it is static.
fn picture(model: &Model, layout: &Layout, context: &Context) -> Shape {
    let drag = model.drag.as_ref();
    let controls = Controls {
        context,
        held: drag.map(|drag| drag.id),
        by_key: drag.is_some_and(|drag| drag.by_key),
        snapped: drag.and_then(|drag| drag.snapped),
        spot: model.spot,
        stand: model.stand.map(|stand| stand.at),
        lit: model.lit,
        is_old: !model.is_current(),
    };
    let mut canvas = Canvas::new(&model.picture, &model.choice, layout, context.lang, Reveal::All);
    canvas.differs = model.difference.and_then(|it| it.other);
    canvas.controls = context.act.is_some().then_some(&controls);
    diagram::editor(&canvas)
}

/// What to say about the run, and how bad that is. One good run of a program mustn't look like a proof.
fn outcome(picture: &Picture, context: &Context) -> (String, Impact) {
    let words = context.words();
    let (sentence, impact) = (picture.sentence(context.lang), picture.headline.impact());
    match impact {
        _ if !picture.is_of_program() => (sentence, impact),
        Impact::Fine | Impact::Blocked => {
            ([words.in_turn, words.unproved].concat(), Impact::Nothing)
        }
        _ => ([words.in_turn, &sentence].concat(), impact),
    }
}

/// Shows a run that is folded away.
fn unfold(is_unfolded: &UseStateHandle<bool>, context: &Context) -> Html {
    let setter = is_unfolded.setter();
    let onclick = Callback::from(move |_: MouseEvent| setter.set(true));
    html! { <button type="button" {onclick}>{ context.words().show_run }</button> }
}

/// The outcome of the run. [`use_said`] announces it.
fn headline(model: &Model, outcome: &str, impact: Impact) -> Html {
    let worst = &model.picture.headline;
    html! {
        <p class="fl-headline" data-outcome={worst.as_text()} data-impact={impact.as_text()}>
            <span class="fl-seal" aria-hidden="true"></span>
            <span>{ outcome }</span>
        </p>
    }
}

/// Asks the page to try every order of this text's events.
fn explore(root: &NodeRef, model: &Model, context: &Context) -> Html {
    let (root, text) = (root.clone(), model.text.clone());
    let onclick = Callback::from(move |_: MouseEvent| {
        tell(&root, "fencelab-explore", &text.as_str().into());
    });
    html! {
        <button type="button" class="fl-break" disabled={!model.is_current()} {onclick}>{ context.words().explore }</button>
    }
}

/// Notes on the text, including whether it would be lost on a reload.
fn notes(model: &Model, saved: bool, context: &Context) -> Html {
    let words = context.words();
    let about_text = if !model.is_current() {
        words.unreadable
    } else if model.picture.run.cut {
        words.cut
    } else if model.restored {
        words.restored
    } else {
        ""
    };
    let is_lost = !saved && *model.text != *model.original;
    html! { <>{ note(about_text) }{ note(if is_lost { words.not_saved } else { "" }) }</> }
}

/// Ctrl+Z, Ctrl+Shift+Z and Ctrl+Y for the whole island, including the textarea: text and diagram share one undo
/// history.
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
        // Number fields use the browser's own undo.
        let in_field = event.target_dyn_into::<web_sys::HtmlInputElement>();
        if context.act.is_some() && in_field.is_none_or(|field| field.type_() != "number") {
            event.prevent_default();
            context.tell(action);
        }
    })
}
