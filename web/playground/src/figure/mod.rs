//! A figure: one timeline with one thing to drag, one switch, its outcome, and ways to edit it.

pub mod element;
#[cfg(test)]
mod fallback_tests;
mod foot;
pub mod grip;
pub mod options;
pub mod picture;
mod plan;
pub mod play;
pub mod poster;
#[cfg(feature = "csr")]
pub mod props;
mod reveal;
mod rules;
mod state;
mod steps;
#[cfg(feature = "ssr")]
pub mod sweep;
mod switch;
#[cfg(test)]
mod tests;
#[cfg(feature = "csr")]
pub mod warm_up;
pub mod words;

pub use plan::{Fix, NOTHING, Setup, is_one_run, one_run_comment, planned};

use crate::{
    draw::{
        diagram::Reveal,
        figure_axis::FigureAxis,
        layout::Layout,
        shape::use_easel,
        viewport::{WIDTH, use_view},
    },
    ui::{
        hooks::{use_said, use_still_page, wants_less_motion},
        list::each,
        phrases::in_phrases,
        share::use_changes,
        step_list::CaseStep,
        translatable::translatable,
        words::handle_name,
    },
};
use fencelab::{printable::visible, say, sim::EventId, time::Ms, timeline::Drag, wording::Lang};
use gloo_timers::callback::{Interval, Timeout};
use grip::Grip;
use picture::Scene;
use reveal::Revealed;
use state::{Act, Figure};
use std::rc::Rc;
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
    /// The sentences for the steps in `setup`.
    #[prop_or_default]
    pub steps: Vec<CaseStep>,
    /// The width of its place, in pixels.
    #[prop_or(WIDTH)]
    pub width: f64,
    /// The text that it had when the reader left it for the lab.
    #[prop_or_default]
    pub now: Option<String>,
    /// Whether `now` is a story that the reader has edited.
    #[prop_or_default]
    pub is_retold: bool,
    /// If it answers a guess that was just made: the first event that the question left open.
    #[prop_or_default]
    pub deciding: Option<EventId>,
    /// Whether to render it without controls.
    #[prop_or_default]
    pub still: bool,
}

/// A figure.
#[component]
pub fn FigureIsland(props: &FigureProps) -> Html {
    let FigureProps {
        lang, lesson, name, text, setup, width, now, is_retold, deciding, still, ..
    } = props;
    let (lang, still) = (*lang, *still);
    let state = use_reducer(|| {
        // A reader who comes back from the lab has seen the answer.
        let deciding = deciding.filter(|_| now.is_none());
        let figure = Figure::new(text, setup.clone());
        match now {
            Some(now) if *is_retold && now != text => figure.retold(now),
            _ => figure.left_at(now.as_deref()).asked_at(deciding),
        }
    });
    let act = {
        let dispatcher = state.dispatcher();
        use_callback((), move |act: Act, ()| dispatcher.dispatch(act))
    };
    let figure: &Figure = &state;
    let (root, place, easel) = (use_node_ref(), use_node_ref(), use_easel());
    let width = use_view(&place, *width).width;
    let worst = &figure.picture.headline;
    let outcome = figure.sentence(lang);
    let shown = headline(figure, &outcome, lang);
    // A reader who steps hears each step.
    let said = use_said(&match steps::current(figure) {
        Some(place) => format!("{} {shown}", props.steps[place].text),
        None if figure.playing.is_some_and(|playing| playing.is_paused) => shown.clone(),
        None => outcome,
    });
    use_still_page(&place);
    use_playing(figure.is_playing(), &act);
    use_revealing(figure.revealed, &act);
    use_changes(&root, figure.text(), worst.as_text(), figure.is_held());

    let is_at_end = steps::is_at_end(figure);
    let playing = figure.playing.filter(|_| !is_at_end);
    let revealed = if is_at_end { Some(Revealed::All) } else { figure.revealed };
    let scene = Scene {
        step_numbers: &steps::numbers(figure),
        outdated_from: figure.outdated_from(),
        picture: &figure.picture,
        choice: &figure.choice,
        layout: &layout(figure, width),
        lang,
        grip: grip(figure, (!still).then_some(&act), lang),
        reveal: match playing {
            Some(playing) => Reveal::SoFar(playing.frame),
            None => revealed.map_or(Reveal::All, Revealed::reveal),
        },
        spotlight: revealed.and_then(|revealed| revealed.spotlight(&figure.picture)),
    };
    let drawing = picture::view(&scene);
    let id = format!("fl-{lesson}-{name}-{}", lang.as_tag());
    let task = task(figure, lang);
    let is_told = playing.is_none() && !figure.is_revealing();
    let has_verdict = is_told && figure.new_denial(lang).is_none();
    let impact = if has_verdict { figure.impact().as_text() } else { "nothing" };
    let has_mistakes = !figure.picture.parsed.is_readable();
    let is_case = !setup.steps.is_empty();
    let step_list = steps::list(props, figure, &act);
    let task_line = html! { <p class="fl-do">{ &task }</p> };
    // The task stands with its controls. In a blog, or in place of a hidden outcome, it introduces the picture.
    let is_task_first = setup.is_standalone || setup.hides_outcome;
    let (above, below) = if is_case {
        (Some(step_list.view()), Some(step_list.caption(task_line)))
    } else if is_task_first {
        (Some(task_line), None)
    } else {
        (None, Some(task_line))
    };
    let class = classes!(
        "fl-fig",
        is_case.then_some("fl-with-steps"),
        still.then_some("fl-still"),
        figure.is_revealing().then_some("fl-revealing")
    );
    translatable(html! {
        <div {class} role="group" ref={root.clone()} lang={lang.as_tag()}
            aria-label={task} data-mistakes={has_mistakes.then_some("")}>
            if let Some(title) = &figure.picture.parsed.figure().title {
                <p class="fl-fig-title">{ visible(title) }</p>
            }
            { above }
            <div class="fl-result">
                <p data-outcome={worst.as_text()} data-impact={impact}>{ in_phrases(&shown) }</p>
                <div aria-hidden="true">{ room(figure, lang) }</div>
            </div>
            <p class="fl-said" role="status" aria-live="polite">{ said }</p>
            { easel.show(html! { <div class="fl-figure" ref={place} /> }, drawing) }
            { below }
            { rules::view(figure, &id, &act, lang) }
            <div class="fl-foot">{ foot::view(props, figure, &act, &root) }</div>
            <div class="fl-explore-part"></div>
        </div>
    })
}

/// The axis of the figure with this text, for a question that the figure is going to answer.
#[must_use]
pub fn figure_axis(text: &str, setup: Setup) -> FigureAxis {
    axis(&Figure::new(text, Rc::new(setup)))
}

/// A store with buttons has room for water under each rule, so that the buttons stay where they are.
fn axis(figure: &Figure) -> FigureAxis {
    let switch = figure.switch.as_ref();
    let may_have_water = switch.filter(|switch| switch.policies.iter().any(|rule| rule.is_fence()));
    FigureAxis {
        track_end: figure.handle().map(|_| figure.end.0),
        reserved: may_have_water.map(|switch| switch.store),
    }
}

fn layout(figure: &Figure, width: f64) -> Layout {
    axis(figure).layout(&figure.picture, width)
}

fn grip<'a>(figure: &'a Figure, act: Option<&Callback<Act>>, lang: Lang) -> Option<Grip<'a>> {
    let (handle, picture) = (figure.handle()?, &figure.picture);
    Some(Grip {
        handle,
        bar: Ms::ZERO,
        limits: figure.limits(handle),
        step: figure.step(),
        spoken: [
            handle_name(handle.kind, handle.place, handle.line, picture.cast(), lang),
            figure.spoken_value(handle, lang),
        ],
        is_held: figure.is_held(),
        is_used: figure.is_changed(),
        act: act.map(|act| act.reform(Act::Grip)),
    })
}

/// What to do, and what to find out. A lesson or an attribute that says either has said enough.
fn task(figure: &Figure, lang: Lang) -> String {
    let setup = &figure.setup;
    let said = figure.picture.parsed.figure();
    // The question is about the time with `drag`, so it makes no sense without that slider.
    let lacks_slider = matches!(said.drag, Some(Drag::Time(_))) && figure.handle().is_none();
    let asked = said.ask.as_deref().filter(|_| !lacks_slider).map(visible);
    let (to_do, question) = match figure.handle() {
        _ if !setup.say.is_empty() || !setup.ask.is_empty() => (setup.say.clone(), &*setup.ask),
        Some(handle) => {
            let to_do = words::to_drag(handle, figure.picture.timeline(), lang);
            (to_do, asked.as_deref().unwrap_or_else(|| figure.prompt(handle, lang)))
        }
        None => (words(lang).watch.to_owned(), asked.as_deref().unwrap_or_default()),
    };
    let whose = if figure.is_retold() { words(lang).retold } else { "" };
    say!(lang, zh: "{whose}{to_do}{question}", en: "{whose} {to_do} {question}").trim().to_owned()
}

/// All outcomes that dragging passes through, unseen: a longer one moves nothing when it comes.
fn room(figure: &Figure, lang: Lang) -> Html {
    let bands = figure.choice.bands(&figure.picture, figure.end).into_iter();
    each(bands.map(|band| {
        let own = figure.authors_sentence(band.kind());
        let sentence = own.unwrap_or_else(|| band.sentence(&figure.picture, lang));
        html! { <p key={band.from.0}>{ in_phrases(&sentence) }</p> }
    }))
}

/// The outcome or, while it plays, what has just happened. A case says that in its steps.
fn headline(figure: &Figure, outcome: &str, lang: Lang) -> String {
    let about = match (figure.playing, figure.revealed) {
        _ if steps::is_at_end(figure) => return outcome.to_owned(),
        (Some(playing), _) => playing.about.filter(|_| figure.story().steps.is_empty()),
        (None, Some(Revealed::Nothing(_))) => None,
        (None, Some(Revealed::UpTo(event))) => Some(event),
        (None, Some(Revealed::All) | None) => return outcome.to_owned(),
    };
    let last = about.and_then(|event| figure.picture.run.event(event));
    let sentence = last.map(|event| figure.picture.event_sentence(event, lang));
    figure.picture.capitalised(sentence.unwrap_or_default(), lang)
}

/// Shows the answer to a guess step by step.
#[hook]
fn use_revealing(revealed: Option<Revealed>, act: &Callback<Act>) {
    let act = act.clone();
    use_effect_with(revealed, move |revealed| {
        let wait_ms = match revealed {
            Some(Revealed::Nothing(_)) => Some(300),
            Some(Revealed::UpTo(_)) => Some(1_300),
            Some(Revealed::All) | None => None,
        };
        let timer = wait_ms.map(|wait_ms| Timeout::new(wait_ms, move || act.emit(Act::Reveal)));
        move || drop(timer)
    });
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
                act.emit(Act::Tick(u32::try_from(elapsed).unwrap_or(0), steps));
            })
        });
        move || drop(timer)
    });
}
