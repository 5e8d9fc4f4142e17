//! The interview: answer a question against the clock, tick off your points, and get a follow-up. The reader marks the
//! answer, so it has no score.

mod words;

use crate::ui::{
    events::PageEvent,
    list::each,
    note::unsaved_warning,
    props::{IslandProps, language_tag},
    spans::with_code,
    storage::{Area, memory},
    translatable::translatable,
};
use fencelab::wording::Lang;
use fencelab_lesson::{
    question::interview::{Interview, Point},
    record::{InterviewAnswer, InterviewStage as Stage},
};
use gloo_timers::callback::Interval;
use serde::{Deserialize, Serialize};
use web_sys::HtmlTextAreaElement;
use words::words;
use yew::prelude::*;

/// How long an answer should take.
const SECONDS: u32 = 30;

/// An interview question, and where it's shown.
#[derive(Serialize, Deserialize)]
pub struct InterviewData {
    /// The language.
    #[serde(deserialize_with = "language_tag")]
    pub lang: Lang,
    /// The id of the lesson.
    pub lesson: String,
    /// The question.
    pub interview: Interview<String>,
    /// Whether to render static HTML, with the answer and the follow-ups folded away.
    #[serde(skip)]
    pub still: bool,
}

#[derive(Clone)]
enum Act {
    Go(Stage),
    Type(String),
    /// Ticks the point with this id, or takes its tick back.
    Tick(String),
}

fn apply(act: Act, state: &mut InterviewAnswer) {
    match act {
        Act::Go(stage @ Stage::Answer) => *state = InterviewAnswer { stage, ..Default::default() },
        Act::Go(stage) => state.stage = stage,
        Act::Type(typed) => state.typed = typed,
        Act::Tick(id) if state.ticked.contains(&id) => state.ticked.retain(|other| *other != id),
        Act::Tick(id) => state.ticked.push(id),
    }
}

/// The properties of the interview.
pub type InterviewProps = IslandProps<InterviewData>;

/// What each screen needs.
struct InterviewView<'a> {
    state: &'a InterviewAnswer,
    data: &'a InterviewData,
    lang: Lang,
    act: Callback<Act>,
}

impl InterviewView<'_> {
    fn button(&self, class: &'static str, label: &str, stage: Stage) -> Html {
        html! {
            <button type="button" {class} name={stage.as_text()} disabled={self.data.still}
                onclick={self.act.reform(move |_| Act::Go(stage))}>{ label }</button>
        }
    }
}

/// The interview.
#[component]
pub fn InterviewIsland(props: &InterviewProps) -> Html {
    let data = &*props.data;
    let state = use_state(|| {
        InterviewAnswer::load(&Area::Browser, &data.lesson, &data.interview.points)
            .unwrap_or_default()
    });
    let root = use_node_ref();
    let is_saved = use_state_eq(|| true);
    let seconds_left = use_countdown(state.stage == Stage::Answer);
    let act = {
        let (state, data) = (state.clone(), props.data.clone());
        let (root, is_saved) = (root.clone(), is_saved.clone());
        Callback::from(move |act: Act| {
            let mut next = (*state).clone();
            apply(act.clone(), &mut next);
            is_saved.set(save(&next, &act, &data));
            if matches!(act, Act::Go(_)) {
                PageEvent::InterviewScreen.send_from(&root);
            }
            state.set(next);
        })
    };
    let parts = InterviewView { state: &state, data, lang: data.lang, act };
    let screen = match state.stage {
        Stage::Ask => ask(&parts),
        Stage::Answer => answer(&parts, seconds_left),
        Stage::Tick => tick(&parts),
        Stage::FollowUp => follow_up(&parts),
    };
    translatable(html! {
        <div class="fl fl-interview" ref={root} lang={data.lang.as_tag()} data-stage={state.stage.as_text()}>
            <p class="fl-interview-question">{ with_code(&data.interview.question) }</p>
            <div>{ screen }</div>
            { earlier_answer(data) }
            { unsaved_warning(*is_saved, data.lang) }
        </div>
    })
}

/// Saves the state after an act. Once the points are ticked, the missed ones go to the review. Returns whether that worked.
fn save(state: &InterviewAnswer, act: &Act, data: &InterviewData) -> bool {
    let mut is_saved = state.save(&Area::Browser, &data.lesson, &data.interview.points);
    if matches!(act, Act::Go(Stage::FollowUp)) {
        for point in state.missed(&data.interview.points) {
            is_saved &= memory().missed(&point.misconception);
        }
    }
    is_saved
}

/// The seconds that are left. It starts over whenever it begins to run.
#[hook]
fn use_countdown(is_running: bool) -> u32 {
    let left = use_state_eq(|| SECONDS);
    let set_left = left.setter();
    use_effect_with(is_running, move |is_running| {
        let mut seconds = SECONDS;
        set_left.set(seconds);
        let timer = is_running.then(|| {
            Interval::new(1_000, move || {
                seconds = seconds.saturating_sub(1);
                set_left.set(seconds);
            })
        });
        move || drop(timer)
    });
    *left
}

fn ask(parts: &InterviewView) -> Html {
    let InterviewView { data, lang, .. } = *parts;
    let Interview { answer, points, .. } = &data.interview;
    let folded = (cfg!(feature = "ssr") && data.still).then(|| {
        html! {
            <details class="fl-interview-still">
                <summary>{ words(lang).answer_and_follow_ups }</summary>
                <p>{ with_code(answer) }</p>
                { each(points.iter().map(card)) }
            </details>
        }
    });
    html! {
        <>
            <p>{ words::instructions(lang) }</p>
            { parts.button("fl-main", words(lang).start, Stage::Answer) }
            <div>{ folded }</div>
        </>
    }
}

/// When the time is up, the reader may still finish.
fn answer(parts: &InterviewView, seconds_left: u32) -> Html {
    let InterviewView { state, lang, .. } = *parts;
    let oninput = parts.act.reform(|event: InputEvent| {
        Act::Type(event.target_unchecked_into::<HtmlTextAreaElement>().value())
    });
    let time_up = if seconds_left == 0 { words(lang).time_is_up } else { "" };
    html! {
        <>
            <p><b role="timer">{ format!("0:{seconds_left:02}") }</b><span role="status">{ time_up }</span></p>
            <label>
                { words(lang).say_or_type }
                <textarea rows="5" value={state.typed.clone()} {oninput} />
            </label>
            { parts.button("fl-main", words(lang).done, Stage::Tick) }
        </>
    }
}

fn tick(parts: &InterviewView) -> Html {
    let InterviewView { state, data, lang, .. } = *parts;
    let points = data.interview.points.iter().map(|point| {
        let id = point.id.clone();
        let onchange = parts.act.reform(move |_| Act::Tick(id.clone()));
        html! {
            <label class="fl-choice">
                <input type="checkbox" value={point.id.clone()} checked={state.ticked.contains(&point.id)} {onchange} />
                <span>{ with_code(&point.text) }</span>
            </label>
        }
    });
    html! {
        <>
            <p class="fl-interview-typed">{ &state.typed }</p>
            <fieldset class="fl-choices">
                <legend>{ words(lang).which_points }</legend>
                { each(points) }
            </fieldset>
            { parts.button("fl-main", words(lang).hear_follow_up, Stage::FollowUp) }
        </>
    }
}

fn follow_up(parts: &InterviewView) -> Html {
    let InterviewView { state, data, lang, .. } = *parts;
    let Interview { answer, points, .. } = &data.interview;
    let all = points.len();
    let made = all - state.missed(points).len();
    let summary = if made == all {
        words(lang).all_points_made.to_owned()
    } else {
        words::points_made(made, all, lang)
    };
    html! {
        <>
            <p class="fl-interview-typed" hidden={state.typed.trim().is_empty()}><b>{ words(lang).your_answer }</b>{ &state.typed }</p>
            <p><b>{ words(lang).good_answer }</b>{ with_code(answer) }</p>
            <p>{ summary }</p>
            <div class="fl-follow-ups">{ each(state.followed_up(points).into_iter().map(card)) }</div>
            { parts.button("", words(lang).answer_again, Stage::Answer) }
        </>
    }
}

/// What the reader had typed before "Answer again". It's folded, so that it doesn't prompt the next answer.
fn earlier_answer(data: &InterviewData) -> Html {
    let earlier = InterviewAnswer::earlier(&Area::Browser, &data.lesson, &data.interview.points);
    let typed = earlier.unwrap_or_default().typed;
    html! {
        <details class="fl-interview-earlier" hidden={typed.trim().is_empty()}>
            <summary>{ words(data.lang).earlier_answer }</summary>
            <p class="fl-interview-typed">{ &typed }</p>
        </details>
    }
}

/// A follow-up, with its answer covered.
fn card(point: &Point<String>) -> Html {
    html! {
        <details data-point={point.id.clone()}>
            <summary>{ with_code(&point.follow_up) }</summary>
            <p>{ with_code(&point.follow_up_answer) }</p>
        </details>
    }
}
