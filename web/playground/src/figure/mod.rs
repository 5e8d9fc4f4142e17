//! A figure: one timeline with one thing to drag, one switch, its outcome, and a way to the workbench.

pub mod grip;
mod ground;
mod legend;
pub mod picture;
mod plan;
pub mod play;
#[cfg(feature = "csr")]
pub mod props;
mod state;
#[cfg(feature = "ssr")]
pub mod sweep;
#[cfg(test)]
mod tests;
#[cfg(feature = "csr")]
pub mod warm_up;
pub mod words;

pub use legend::Symbols;
pub use plan::{Fix, NOTHING, Setup, planned};

use crate::{
    draw::{
        layout::{Lane, Layout},
        shape::use_easel,
        viewport::{WIDTH, use_view},
    },
    ui::{
        hooks::{use_said, use_still_page, wants_less_motion},
        list::each,
        phrases::in_phrases,
        share::{tell, use_changes},
        storage,
        translatable::translatable,
        words::{colon, handle_name},
    },
};
use fencelab::{
    ids::RowId,
    time::Ms,
    wording::{self, Lang},
};
use gloo_timers::callback::Interval;
use grip::Grip;
use picture::Scene;
use plan::Setting;
use state::{Act, Figure};
use std::rc::Rc;
use web_sys::{HtmlInputElement, HtmlSelectElement};
use words::words;
use yew::prelude::*;

/// The properties of a figure.
#[derive(Clone, PartialEq, Properties)]
pub struct FigureProps {
    /// The language.
    pub lang: Lang,
    /// The id of the lesson.
    pub lesson: String,
    /// The name of the timeline within the lesson.
    pub name: String,
    /// The text of the timeline.
    pub text: String,
    /// What the author chose.
    pub setup: Rc<Setup>,
    /// The width of its place, in pixels.
    #[prop_or(WIDTH)]
    pub width: f64,
    /// The text that it had when the reader left it for the workbench.
    #[prop_or_default]
    pub now: Option<String>,
    /// Whether to render it without controls.
    #[prop_or_default]
    pub still: bool,
}

/// A figure.
#[component]
pub fn FigureIsland(props: &FigureProps) -> Html {
    let FigureProps { lang, lesson, name, text, setup, width, now, still } = props;
    let (lang, still) = (*lang, *still);
    let state = use_reducer(|| Figure::new(text, setup.clone()).left_at(now.as_deref()));
    let act = {
        let dispatcher = state.dispatcher();
        use_callback((), move |act: Act, ()| dispatcher.dispatch(act))
    };
    let figure: &Figure = &state;
    // Those of the first picture, so that nothing moves while the reader drags.
    let new_symbols = *use_state(|| {
        Symbols::of(figure.picture.timeline(), &figure.picture.run).without(setup.explained)
    });
    let (root, place, easel) = (use_node_ref(), use_node_ref(), use_easel());
    let width = use_view(&place, *width).width;
    let worst = &figure.picture.headline;
    let outcome = words::sentence(figure.picture.sentence(lang));
    let shown = headline(figure, &outcome, lang);
    // A reader who steps hears each step.
    let said =
        use_said(if figure.playing.is_some_and(|it| it.is_paused) { &shown } else { &outcome });
    use_still_page(&place);
    use_playing(figure.playing.is_some_and(|it| !it.is_paused), &act);
    use_changes(&root, figure.text(), worst.as_text(), figure.is_held());

    let layout = Layout::of_figure(
        figure.picture.timeline(),
        &figure.picture.run,
        figure.end,
        width,
        |lane| picture::name(figure.picture.cast(), figure.is_renamed(), lane, lang),
    );
    let id = ["fl-", lesson, "-", name].concat();
    let scene = Scene {
        picture: &figure.picture,
        is_renamed: figure.is_renamed(),
        layout: &layout,
        lang,
        id: &id,
        grip: grip(figure, (!still).then_some(&act), lang),
        frame: figure.playing.map(|it| it.frame),
    };
    let drawing = picture::view(&scene, ground::view(figure, &layout, lang));
    let (say, ask) = instruction(figure, setup, lang);
    let impact = if figure.playing.is_some() { "nothing" } else { worst.impact().as_text() };
    translatable(html! {
        <div class={if still { "fl-fig fl-still" } else { "fl-fig" }} role="group" ref={root.clone()} lang={lang.as_tag()}
            aria-label={say.clone()}>
            <p class="fl-do">{ say }{ " " }<b>{ ask }</b></p>
            <div class="fl-result">
                <p data-outcome={worst.as_text()} data-impact={impact}>{ in_phrases(&shown) }</p>
                <div aria-hidden="true">{ room(figure, lang) }</div>
            </div>
            <p class="fl-said" role="status" aria-live="polite">{ said }</p>
            <div class="fl-stage">
                { easel.show(html! { <div class="fl-figure" ref={place} /> }, drawing) }
                <div class="fl-switch">{ switch(figure, &act, lang) }</div>
            </div>
            <p class="fl-before">{ before(figure, lang).unwrap_or_else(|| new_symbols.legend(lang)) }</p>
            <div class="fl-foot">{ foot(props, figure, &act, &root) }</div>
            <div class="fl-explore-part"></div>
        </div>
    })
}

fn grip<'a>(figure: &'a Figure, act: Option<&Callback<Act>>, lang: Lang) -> Option<Grip<'a>> {
    let (handle, picture) = (figure.handle()?, &figure.picture);
    Some(Grip {
        handle,
        bar: Ms::ZERO,
        limits: figure.limits(handle),
        step: figure.step(),
        label: words::time(handle.value, lang),
        spoken: [
            handle_name(handle.kind, handle.place, handle.line, picture.cast(), lang),
            [&words::value(handle, lang), colon(lang), &picture.sentence(lang)].concat(),
        ],
        is_held: figure.is_held(),
        is_used: figure.is_changed(),
        act: act.map(|act| act.reform(Act::Grip)),
    })
}

/// What to do, and what to find out.
fn instruction(figure: &Figure, setup: &Setup, lang: Lang) -> (String, String) {
    let (words, handle) = (words(lang), figure.handle());
    let to_drag = |handle| words::to_drag(handle, figure.picture.timeline(), lang);
    let to_do = handle.map_or_else(|| words.watch.to_owned(), to_drag);
    // An author who says what to do also decides whether there's a question.
    let question = if handle.is_some() && setup.say.is_empty() { words.when } else { "" };
    let or = |text: &String, other: String| if text.is_empty() { other } else { text.clone() };
    (or(&setup.say, to_do), or(&setup.ask, question.to_owned()))
}

/// All outcomes that dragging passes through, unseen: a longer one moves nothing when it comes.
fn room(figure: &Figure, lang: Lang) -> Html {
    let bands = figure.choice.bands(&figure.picture, figure.end).into_iter();
    each(bands.map(|(from, _, outcome)| {
        html! { <p key={from.0}>{ in_phrases(&wording::outcome(outcome, figure.picture.cast(), lang)) }</p> }
    }))
}

/// The outcome or, while it plays, what has just happened.
fn headline(figure: &Figure, outcome: &str, lang: Lang) -> String {
    let Some(playing) = figure.playing else { return outcome.to_owned() };
    let events = &figure.picture.run.events;
    let seen = events.partition_point(|event| playing.frame.shows(event.at));
    let last = seen.checked_sub(1).and_then(|last| events.get(last));
    let sentence = last.map(|event| wording::event(event, figure.picture.cast(), lang));
    words::sentence(sentence.unwrap_or_default())
}

/// The outcome that the switch's previous setting has at the same place.
fn before(figure: &Figure, lang: Lang) -> Option<String> {
    let (setting, headline) = figure.before.as_ref().filter(|_| figure.playing.is_none())?;
    let outcome = words::sentence(wording::headline(headline, figure.picture.cast(), lang));
    let is_list = figure.switch.as_ref().is_some_and(|switch| !switch.is_toggle());
    Some(words::with(*setting, is_list, &outcome, lang))
}

/// What the store checks, as a switch between two policies or a list; or a switch to the author's solution.
fn switch(figure: &Figure, act: &Callback<Act>, lang: Lang) -> Html {
    let Some(now) = figure.setting() else { return html! { <span /> } };
    if let Some(label) = figure.fix() {
        return toggle(label, [false, true].map(Setting::Fixed), now, act);
    }
    let (Some(switch), Setting::Checks(now)) = (&figure.switch, now) else {
        return html! { <span /> };
    };
    if let (true, [off, on]) = (switch.is_toggle(), &*switch.policies) {
        let settings = [*off, *on].map(Setting::Checks);
        return toggle(words::policy(*on, lang), settings, Setting::Checks(now), act);
    }
    let policies = switch.policies.clone();
    let choices = each(policies.iter().map(|policy| {
        let value = policy.as_text();
        html! { <option key={value} {value} selected={*policy == now}>{ wording::policy(*policy, lang) }</option> }
    }));
    let onchange = act.reform(move |event: Event| {
        let list = event.target_dyn_into::<HtmlSelectElement>();
        let place = list.and_then(|list| usize::try_from(list.selected_index()).ok());
        let policy = place.and_then(|place| policies.get(place)).copied();
        Act::Switch(Setting::Checks(policy.unwrap_or(now)))
    });
    let store = picture::name(
        figure.picture.cast(),
        figure.is_renamed(),
        Lane::Row(switch.store, RowId(0)),
        lang,
    );
    html! { <select aria-label={words::checks(&store, lang)} {onchange}>{ choices }</select> }
}

fn toggle(label: &str, [off, on]: [Setting; 2], now: Setting, act: &Callback<Act>) -> Html {
    let onchange = act.reform(move |event: Event| {
        let is_on = event.target_dyn_into::<HtmlInputElement>().is_some_and(|it| it.checked());
        Act::Switch(if is_on { on } else { off })
    });
    html! {
        <label>
            <input type="checkbox" role="switch" checked={now == on} {onchange} />
            <span>{ label.to_owned() }</span>
        </label>
    }
}

fn foot(props: &FigureProps, figure: &Figure, act: &Callback<Act>, root: &NodeRef) -> Html {
    let (words, still) = (words(props.lang), props.still);
    let is_playing = figure.playing.is_some_and(|it| !it.is_paused);
    let (back, on_back) =
        if figure.playing.is_some() { (words.stop, Act::Stop) } else { (words.reset, Act::Reset) };
    let on_play = act.reform(move |_: MouseEvent| match is_playing {
        true => Act::Pause,
        false => Act::Play(0, wants_less_motion()),
    });
    // The page opens it: with this text or, without one, with the reader's last version.
    let open = |text: Option<String>| {
        let root = root.clone();
        Callback::from(move |_: MouseEvent| tell(&root, "fencelab-open", &text.clone().into()))
    };
    let key = ["fencelab:1:", &props.lesson, ":", &props.name].concat();
    let on_explore = {
        let (root, text) = (root.clone(), figure.text().to_owned());
        Callback::from(move |_: MouseEvent| tell(&root, "fencelab-explore", &text.as_str().into()))
    };
    let has_own = !still && storage::load(&key).is_some();
    let (play, class) =
        if is_playing { (words.pause, "fl-main fl-playing") } else { (words.play, "fl-main") };
    let is_unchanged = on_back == Act::Reset && !figure.is_changed();
    let step = button(words.step, "", still, act.reform(|_| Act::Step));
    let leave = html! {
        <>
            { button(words.explore, "fl-break", still, on_explore) }
            { button(words.lab, "fl-open", still, open(Some(figure.text().to_owned()))) }
        </>
    };
    let [before_reset, after_own] = if props.setup.is_folded {
        let legend = Symbols::of(figure.picture.timeline(), &figure.picture.run).legend(props.lang);
        let fold = html! {
            <details class="fl-more"><summary>{ words.more }</summary><div>{ step }{ leave }<p>{ legend }</p></div></details>
        };
        [Html::default(), fold]
    } else {
        [step, leave]
    };
    html! {
        <>
            { button(play, class, still, on_play) }
            { before_reset }
            { button(back, "", is_unchanged, act.reform(move |_| on_back)) }
            { button(words.own, if has_own { "" } else { "fl-hidden" }, still, open(None)) }
            { after_own }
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

/// The time between two frames, in milliseconds.
const FRAME: u32 = 33;

/// Goes on playing by the clock, so that a slow device leaves out frames and takes no longer.
#[hook]
fn use_playing(is_playing: bool, act: &Callback<Act>) {
    let act = act.clone();
    use_effect_with(is_playing, move |is_playing| {
        let timer = is_playing.then(|| {
            let (mut last, steps) = (js_sys::Date::now(), wants_less_motion());
            Interval::new(FRAME, move || {
                let now = js_sys::Date::now();
                let elapsed = crate::draw::layout::rounded(now - std::mem::replace(&mut last, now));
                act.emit(Act::Play(u32::try_from(elapsed).unwrap_or(0), steps));
            })
        });
        move || drop(timer)
    });
}
