//! Has the page try every order in a worker (web/loader/explore/search.ts), and keeps what comes of it.

use super::{
    assumptions::Assumptions,
    explored::{Explored, Sentence},
};
use crate::ui::{
    events::PageEvent,
    props::{read, to_object},
};
use gloo_timers::callback::Timeout;
use js_sys::Object;
use serde::{Deserialize, Serialize};
use std::{cell::Cell, rc::Rc};
use wasm_bindgen::{JsValue, closure::Closure};
use yew::prelude::*;

/// A search that takes longer says how far it is, and can be stopped.
const SLOW_MS: u32 = 300;

/// A phone has room for this many.
const STATES_MAX: u32 = 500_000;

#[derive(Clone, PartialEq)]
pub struct Question {
    pub text: AttrValue,
    pub assumptions: Assumptions,
    pub wants_fix: bool,
    pub wants_table: bool,
}

#[derive(Clone, PartialEq, Default)]
pub enum Progress {
    #[default]
    Asked,
    /// It has come to this many states.
    Slow(u32),
    Answered,
    /// The reader has stopped it at this many states.
    Stopped(u32),
    /// What's wrong with lines of the text.
    Unread(Vec<Sentence>),
    Failed,
}

/// What the view needs.
pub struct Search {
    /// While it's waiting, this is still about the question before, so that nothing flickers.
    pub progress: Progress,
    pub is_waiting: bool,
    /// The last answer.
    pub explored: Option<Rc<Explored>>,
    /// Whether that answer is about the text as it is now.
    pub is_about_text: bool,
    pub stop: Callback<()>,
    pub retry: Callback<()>,
}

/// One message of the worker. It has one of these fields, or else it's an error.
#[derive(Default, Deserialize)]
struct Reply {
    states: Option<u32>,
    explored: Option<Explored>,
    lines: Option<Vec<Sentence>>,
}

enum Act {
    Ask,
    /// The search has taken long.
    Slow,
    Hear(Box<Reply>),
    Stop,
}

#[derive(Clone, Default)]
struct State {
    /// What `progress` is about.
    question: Option<Question>,
    progress: Progress,
    is_running: bool,
    states: u32,
    explored: Option<(AttrValue, Rc<Explored>)>,
}

impl Reducible for State {
    type Action = (Question, Act);

    fn reduce(self: Rc<Self>, (question, act): Self::Action) -> Rc<Self> {
        let mut state = Rc::unwrap_or_clone(self);
        match act {
            Act::Ask => {
                state.is_running = true;
                state.states = 0;
            }
            _ if !state.is_running => {}
            Act::Slow => {
                state.progress = Progress::Slow(state.states);
                state.question = Some(question);
            }
            Act::Hear(reply) => state.hear(question, *reply),
            Act::Stop => {
                state.explored = None;
                state.end(question, Progress::Stopped(state.states));
            }
        }
        Rc::new(state)
    }
}

impl State {
    fn hear(&mut self, question: Question, reply: Reply) {
        if let Some(states) = reply.states {
            self.states = states;
            if let Progress::Slow(shown) = &mut self.progress {
                *shown = states;
            }
        } else if let Some(mut explored) = reply.explored {
            explored.has_table = question.wants_table;
            self.explored = Some((question.text.clone(), Rc::new(explored)));
            self.end(question, Progress::Answered);
        } else if let Some(lines) = reply.lines {
            // The last answer stays, dimmed, so that the page doesn't jump at each half-typed word.
            self.end(question, Progress::Unread(lines));
        } else {
            self.explored = None;
            self.end(question, Progress::Failed);
        }
    }

    fn end(&mut self, question: Question, progress: Progress) {
        self.question = Some(question);
        self.progress = progress;
        self.is_running = false;
    }
}

/// Searches whenever the question changes. A search that is still going on ends then.
#[hook]
pub fn use_search(question: Question) -> Search {
    let state = use_reducer(State::default);
    let tries = use_state(|| 0_u32);
    // The page keeps one worker for each owner.
    let owner = use_mut_ref(|| None::<Object>);
    let (dispatcher, asker) = (state.dispatcher(), owner.clone());
    use_effect_with((question.clone(), *tries), move |(question, _)| {
        let asked = question.clone();
        let act = Callback::from(move |act| dispatcher.dispatch((asked.clone(), act)));
        ask(asker.borrow_mut().get_or_insert_with(Object::new), question, act)
    });
    let ender = owner.clone();
    use_effect_with((), move |()| move || end(ender.borrow().as_ref()));
    let (dispatcher, stopped) = (state.dispatcher(), question.clone());
    let stop = Callback::from(move |()| {
        end(owner.borrow().as_ref());
        dispatcher.dispatch((stopped.clone(), Act::Stop));
    });
    Search {
        progress: state.progress.clone(),
        is_waiting: state.question.as_ref() != Some(&question),
        explored: state.explored.as_ref().map(|(_, explored)| explored.clone()),
        is_about_text: state.explored.as_ref().is_some_and(|(text, _)| *text == question.text),
        stop,
        retry: Callback::from(move |()| tries.set(*tries + 1)),
    }
}

#[derive(Serialize)]
struct Asked<'a> {
    text: &'a str,
    options: Options,
    #[serde(with = "serde_wasm_bindgen::preserve")]
    hear: JsValue,
}

/// The options of `explore` in JavaScript.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Options {
    #[serde(flatten)]
    assumptions: Assumptions,
    fix: bool,
    policies: bool,
    states_max: u32,
}

/// Returns what to call once the answer is no longer wanted.
fn ask(owner: &Object, question: &Question, act: Callback<Act>) -> impl FnOnce() + use<> {
    act.emit(Act::Ask);
    let is_wanted = Rc::new(Cell::new(true));
    let (listens, on_reply) = (is_wanted.clone(), act.clone());
    let hear = Closure::<dyn Fn(JsValue)>::new(move |reply: JsValue| {
        if listens.get() {
            on_reply.emit(Act::Hear(Box::new(read(&reply).unwrap_or_default())));
        }
    });
    let options = Options {
        assumptions: question.assumptions.to_explore(),
        fix: question.wants_fix,
        policies: question.wants_table,
        states_max: STATES_MAX,
    };
    let asked = Asked { text: &question.text, options, hear: hear.into_js_value() };
    PageEvent::Search { owner: owner.into(), asked: to_object(&asked) }.send_to_window();
    let timer = Timeout::new(SLOW_MS, move || act.emit(Act::Slow));
    move || {
        is_wanted.set(false);
        drop(timer);
    }
}

fn end(owner: Option<&Object>) {
    if let Some(owner) = owner {
        PageEvent::Search { owner: owner.into(), asked: JsValue::UNDEFINED }.send_to_window();
    }
}
