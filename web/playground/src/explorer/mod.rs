//! "Try every order": says whether something can go wrong in any order of a text's events, and how. It follows each
//! change of the text. The lab has it below its picture, and a figure gets it as an island of its own.

mod answer;
mod assumptions;
mod beside_figure;
mod example;
mod explored;
mod overtaken;
mod search;
mod words;

pub use assumptions::{Assumed, Assumptions, Start, use_assumptions};
pub use beside_figure::{ExplorerData, ExplorerIsland};

pub use example::Example;

use crate::ui::{list::each, spans::with_code, translatable::translatable};
use assumptions::use_switches;
use explored::Change;
use fencelab::{explore::Answer, wording::Lang};
use search::{Progress, Question, Search, use_search};
use words::words;
use yew::prelude::*;

/// Where the explorer is shown.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Host {
    Lab,
    /// A figure's reader is a learner, to whom a number of states says nothing.
    Figure,
    /// A figure in a question, where a fix would be the answer.
    Question,
}

/// What the explorer wants from the place around it.
#[derive(Clone, PartialEq, Debug)]
pub enum Request {
    /// A search has ended, with this order as its answer.
    Found(Option<Example>),
    /// That search has proved the text safe.
    Proved,
    /// The reader wants to see this order.
    Show(Example),
    /// The reader has taken a fix, which is this text.
    Fix(String),
    /// The reader wants to go on with this program.
    OpenProgram(String),
    Close,
}

#[derive(Clone, PartialEq, Properties)]
pub struct ExplorerProps {
    pub lang: Lang,
    pub host: Host,
    pub text: AttrValue,
    pub assumed: Assumed,
    /// What the picture calls the names of the text.
    #[prop_or_default]
    pub names: Vec<(String, String)>,
    /// The picture of an example, where the host has none.
    #[prop_or_default]
    pub picture: Html,
    /// Whether an answer without a fix may send the reader to the lab's cases.
    #[prop_or_default]
    pub points_to_cases: bool,
    /// What the host has to add to the answer.
    #[prop_or_default]
    pub caveat: &'static str,
    /// Says why the story isn't over, if it isn't. A safe answer then begins with this, and doesn't look like a proof.
    #[prop_or_default]
    pub open_end: &'static str,
    pub request: Callback<Request>,
}

#[component]
pub fn Explorer(props: &ExplorerProps) -> Html {
    let ExplorerProps { lang, host, .. } = *props;
    let switches = use_switches(&props.assumed, lang);
    let is_table_open = use_state_eq(|| false);
    let taken_fix = use_state_eq(|| None::<Change>);
    let search = use_search(Question {
        text: props.text.clone(),
        assumptions: props.assumed.now.clone(),
        wants_fix: host != Host::Question,
        wants_table: *is_table_open,
    });
    use_found(props, &search, props.assumed.now.short_pauses);
    let more = search.explored.as_deref().map(|explored| {
        answer::view(&answer::AnswerView {
            props,
            explored,
            taken_fix: &taken_fix,
            is_table_open: &is_table_open,
        })
    });
    let (look, said) = sentence(props, &search);
    let on_close = props.request.reform(|_| Request::Close);
    translatable(html! {
        <section class="fl-explored" aria-label={words(lang).title} tabindex="-1">
            <button type="button" class="fl-explored-close" aria-label={words(lang).close} onclick={on_close}>{ "✕" }</button>
            <p class="fl-tried" role="status" tabindex="-1" data-answer={look} aria-busy={search.is_waiting.then_some("true")}>{ said }</p>
            <p class="fl-reassumed" role="status">{ switches.notice.clone() }</p>
            <div class="fl-tried-more" inert={!search.is_about_text}>
                <p class="fl-changes" hidden={props.caveat.is_empty()}>{ props.caveat }</p>
                <div class="fl-example">{ props.picture.clone() }</div>
                <div>{ more }</div>
            </div>
            { assumptions::view(&switches, search.explored.as_deref(), lang) }
        </section>
    })
}

/// Tells the host about the end of each search.
#[hook]
fn use_found(props: &ExplorerProps, search: &Search, short_pauses: bool) {
    let (request, lang, text) = (props.request.clone(), props.lang, props.text.clone());
    let found = match search.progress {
        _ if search.is_waiting => None,
        Progress::Answered => Some(search.explored.clone()),
        Progress::Stopped(_) | Progress::Failed => Some(None),
        Progress::Asked | Progress::Slow(_) | Progress::Unread(_) => None,
    };
    use_effect_with(found, move |found| {
        if let Some(explored) = found {
            // With `from_read`, the proof may be about another story than the reader's.
            let is_proved = explored.as_ref().is_some_and(|explored| {
                explored.answer == Answer::Safe && explored.from_read.is_none()
            });
            let first = explored.as_ref().and_then(|explored| explored.first_example());
            let example = match first {
                Some(first) => Some(answer::shown(first, None, lang)),
                // A proof for short pauses doesn't cover a worker that stalls.
                None if is_proved && !short_pauses => overtaken::example(&text, lang),
                None => None,
            };
            request.emit(Request::Found(example));
            if is_proved {
                request.emit(Request::Proved);
            }
        }
    });
}

/// The sentence on top, and the word for how it looks. Only "safe" is a proof.
fn sentence(props: &ExplorerProps, search: &Search) -> (Option<String>, Html) {
    let lang = props.lang;
    let count = |states: u32| (props.host == Host::Lab).then_some(states);
    let (look, said) = match (&search.progress, &search.explored) {
        (Progress::Answered, Some(explored)) => {
            let sentence =
                if props.host == Host::Lab { &explored.sentence } else { &explored.short_sentence };
            let sentence = sentence.in_lang(lang);
            if explored.answer == Answer::Safe && !props.open_end.is_empty() {
                ("unproved", with_code(&format!("{}{sentence}", props.open_end)))
            } else {
                (explored.look(), with_code(sentence))
            }
        }
        (Progress::Asked | Progress::Answered, _) => return (None, html! { <span /> }),
        (Progress::Slow(states), _) => {
            let stop = button(words(lang).stop, search.stop.reform(|_| ()));
            ("trying", html! { <>{ words::trying(count(*states), lang) }{ " " }{ stop }</> })
        }
        (Progress::Stopped(states), _) => ("stopped", words::stopped(count(*states), lang).into()),
        (Progress::Unread(lines), _) => {
            ("unread", each(lines.iter().map(|line| html! { <>{ line.in_lang(lang) }<br /></> })))
        }
        (Progress::Failed, _) => {
            let again = button(words(lang).again, search.retry.reform(|_| ()));
            ("failed", html! { <>{ words(lang).failed }{ " " }{ again }</> })
        }
    };
    (Some(look.to_owned()), said)
}

fn button(label: &str, onclick: Callback<MouseEvent>) -> Html {
    html! { <button type="button" {onclick}>{ label }</button> }
}
