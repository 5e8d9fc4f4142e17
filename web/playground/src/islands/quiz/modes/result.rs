//! The parts of a result. A self-test ends with one, and the review page begins with one.

use super::words;
use crate::{
    islands::quiz::{
        data::QuizData,
        kinds::{QuestionProps, card::Card},
    },
    ui::{events::PageEvent, spans::with_code},
};
use fencelab_lesson::{
    question::{Answer, Kind},
    review::BeliefView,
};
use std::collections::BTreeMap;
use yew::prelude::*;

/// Tells the page's script when the quiz shows another screen, since that script scrolls and moves the focus.
#[hook]
pub fn use_screen(screen: usize) -> NodeRef {
    let root = use_node_ref();
    let is_first = use_mut_ref(|| true);
    let sender = root.clone();
    use_effect_with(screen, move |_| {
        if !is_first.replace(false) {
            PageEvent::QuizScreen.send_from(&sender);
        }
    });
    root
}

/// The score in small type, the finding in large type, and a sentence on what to do.
pub fn head(standing: &str, headline: &str, advice: &str) -> Html {
    html! {
        <div class="fl-result-head">
            <p class="fl-standing">{ standing }</p>
            <h2>{ headline }</h2>
            <p>{ advice }</p>
        </div>
    }
}

/// Says how long the sections on these beliefs take. Empty if none can be reached from here.
pub fn reading_time<'a>(data: &QuizData, beliefs: impl Iterator<Item = &'a BeliefView>) -> String {
    let sections = beliefs.filter_map(|belief| belief.section.as_ref());
    let seconds: BTreeMap<_, _> =
        sections.map(|section| (&section.address, section.seconds)).collect();
    let minutes = seconds.values().sum::<usize>().div_ceil(60);
    if minutes == 0 || data.home.is_none() {
        return String::new();
    }
    words::reading_time(seconds.len(), minutes, data.lang)
}

/// A belief, and why it's wrong. One tap opens its card, which the `invitation` announces.
pub fn belief(belief: &BeliefView, invitation: &str, card: Html) -> Html {
    html! {
        <details class="fl-watch" data-chosen="wrong">
            <summary>
                <h3 class="fl-held-belief" data-stated-by="">{ quoted(&belief.belief) }</h3>
                <span>{ with_code(&belief.answer) }</span>
                <span class="fl-invitation">{ invitation }</span>
            </summary>
            { card }
        </details>
    }
}

/// The card of an answer, away from its question. `subject` recalls that, unless it already stands above the card.
pub fn card(props: &QuestionProps, answer: &Answer, subject: Option<Html>) -> Html {
    let reminder = html! { if let Some(subject) = subject { <p class="fl-asked">{ subject }</p> } };
    html! { <Card question={props.clone()} answer={answer.clone()} {reminder} /> }
}

/// What a question is about: the colleague's words, or else its text.
pub fn subject(props: &QuestionProps) -> Html {
    match &props.question().kind {
        Kind::Claim(claim) => props.quoted(&claim.says),
        _ => props.text(&props.question().stem),
    }
}

/// Rows below a title that opens them. `name` tells the style sheet what they are.
pub fn folded_list(name: &'static str, title: &str, is_open: bool, rows: Vec<Html>) -> Html {
    html! {
        <details class="fl-folded-list" data-ideas={name} open={is_open} hidden={rows.is_empty()}>
            <summary>{ title }</summary>
            <ul>{ for rows }</ul>
        </details>
    }
}

pub fn quoted(text: &str) -> Html {
    with_code(&format!("“{text}”"))
}
