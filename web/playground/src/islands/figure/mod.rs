//! A figure: one timeline with one thing to drag, one switch, its outcome, and ways to edit it.

mod foot;
mod rules;
mod step_list;
#[cfg(feature = "csr")]
pub mod warm_up;

use crate::{
    figures::FigureProps,
    surface::{self, use_surface, viewport::use_view},
    ui::{
        hooks::{use_said, use_still_page, wants_less_motion},
        list::each,
        phrases::in_phrases,
        share::use_changes,
        translatable::translatable,
    },
};
use fencelab::{printable::visible, wording::Lang};
use fencelab_diagram::{
    controls::{Act, Figure, steps},
    layout::{FigureAxis, rounded},
    paint::{
        Grip,
        scene::{self, Scene},
    },
    story::{Reveal, Revealed},
};
use gloo_timers::callback::{Interval, Timeout};
use std::rc::Rc;
use step_list::step_list;
use yew::prelude::*;

/// A figure as the state of a component.
struct Reducer(Rc<Figure>);

impl Reducible for Reducer {
    type Action = Act;

    fn reduce(self: Rc<Self>, act: Act) -> Rc<Self> {
        let next = self.0.clone().reduce(act);
        // Yew renders nothing if it gets the same state back.
        if Rc::ptr_eq(&next, &self.0) { self } else { Rc::new(Self(next)) }
    }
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
        Reducer(Rc::new(match now {
            Some(now) if *is_retold && now != text => figure.retold(now),
            _ => figure.left_at(now.as_deref()).asked_at(deciding),
        }))
    });
    let act = {
        let dispatcher = state.dispatcher();
        use_callback((), move |act: Act, ()| dispatcher.dispatch(act))
    };
    let figure: &Figure = &state.0;
    let (root, place, surface) = (use_node_ref(), use_node_ref(), use_surface());
    let width = use_view(&place, *width).width;
    let worst = &figure.story.headline;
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
        story: &figure.story,
        slider: &figure.slider,
        layout: &FigureAxis::of(figure).layout(&figure.story, width),
        lang,
        grip: Grip::of(figure, lang, still),
        reveal: match playing {
            Some(playing) => Reveal::SoFar(playing.frame),
            None => revealed.map_or(Reveal::All, Revealed::reveal),
        },
        spotlight: revealed.and_then(|revealed| revealed.spotlight(&figure.story)),
    };
    let drawing = scene::view(&scene);
    let listener = scene
        .grip
        .as_ref()
        .map(|grip| surface::grip::listener(grip, scene.layout, act.reform(Act::Grip)));
    let id = format!("fl-{lesson}-{name}-{}", lang.as_tag());
    let task = figure.task(lang);
    let is_told = playing.is_none() && !figure.is_revealing();
    let has_verdict = is_told && figure.new_denial(lang).is_none();
    let impact = if has_verdict { figure.impact().as_text() } else { "nothing" };
    let has_mistakes = !figure.story.parsed.is_readable();
    let is_case = !setup.steps.is_empty();
    let step_list = step_list(props, figure, &act);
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
        figure.has_promise().then_some("fl-promised"),
        figure.is_retold().then_some("fl-retold"),
        figure.is_revealing().then_some("fl-revealing")
    );
    translatable(html! {
        <div {class} role="group" ref={root.clone()} lang={lang.as_tag()}
            aria-label={task} data-mistakes={has_mistakes.then_some("")}>
            if let Some(title) = &figure.story.parsed.figure().title {
                <p class="fl-fig-title">{ visible(title) }</p>
            }
            { above }
            <div class="fl-result">
                <p data-outcome={worst.as_text()} data-impact={impact}>{ in_phrases(&shown) }</p>
                <div aria-hidden="true">{ room(figure, lang) }</div>
            </div>
            <p class="fl-said" role="status" aria-live="polite">{ said }</p>
            { surface.show(html! { <div class="fl-figure" ref={place} /> }, drawing, listener) }
            { below }
            { rules::view(figure, &id, &act, lang) }
            <div class="fl-foot">{ foot::view(props, figure, &act, &root) }</div>
            <div class="fl-explore-part"></div>
        </div>
    })
}

/// All outcomes that dragging passes through, unseen: a longer one moves nothing when it comes.
fn room(figure: &Figure, lang: Lang) -> Html {
    let bands = figure.slider.bands(&figure.story, figure.end).into_iter();
    each(bands.map(|band| {
        let own = figure.authors_sentence(band.outcome.as_text());
        let sentence = own.unwrap_or_else(|| band.sentence(&figure.story, lang));
        html! { <p key={band.from.0}>{ in_phrases(&sentence) }</p> }
    }))
}

/// The outcome or, while it plays, what has just happened. A case says that in its steps.
fn headline(figure: &Figure, outcome: &str, lang: Lang) -> String {
    let about = match (figure.playing, figure.revealed) {
        _ if steps::is_at_end(figure) => return outcome.to_owned(),
        (Some(playing), _) => playing.about.filter(|_| figure.narration().steps.is_empty()),
        (None, Some(Revealed::Nothing(_))) => None,
        (None, Some(Revealed::UpTo(event))) => Some(event),
        (None, Some(Revealed::All) | None) => return outcome.to_owned(),
    };
    let last = about.and_then(|event| figure.story.run.event(event));
    let sentence = last.map(|event| figure.story.event_sentence(event, lang));
    figure.story.capitalised(sentence.unwrap_or_default(), lang)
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
                let elapsed = rounded(now - std::mem::replace(&mut last, now));
                act.emit(Act::Tick(u32::try_from(elapsed).unwrap_or(0), steps));
            })
        });
        move || drop(timer)
    });
}
