//! The card of an answer: the question's code, the picture in which it fails, and behind one switch, the same with its fix.
//! A lesson's quiz, a self-test's result and the review all show it.

use super::{
    claim, feedback, options,
    picture::{Picture, Source},
    props::QuestionProps,
    words::Words,
};
use crate::ui::{spans::with_code, translatable::translatable};
use fencelab_lesson::question::{Answer, Claim, Fix, Kind};
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct CardProps {
    pub question: QuestionProps,
    pub answer: Answer,
    /// If the card stands without its question, the words that recall it. It then has the answer and its explanation, too.
    #[prop_or_default]
    pub reminder: Option<Html>,
}

/// What the second half of the switch shows.
#[derive(Clone, Copy)]
enum Remedy<'a> {
    Fix(&'a Claim<String>, &'a Fix<String>),
    /// A right claim's own code and figure, where the reader's option has shown something else.
    Colleague(&'a Claim<String>, Source<'a>),
}

impl<'a> Remedy<'a> {
    fn of(props: &'a QuestionProps, picture: Option<&Picture<'_>>) -> Option<Self> {
        let claim = claim_of(props)?;
        if let Some(fix) = &claim.fix {
            return Some(Self::Fix(claim, fix));
        }
        let own = Source::of_claim(claim)?;
        (claim.is_true() && picture?.source != own).then_some(Self::Colleague(claim, own))
    }
}

fn claim_of(props: &QuestionProps) -> Option<&Claim<String>> {
    match &props.question().kind {
        Kind::Claim(claim) => Some(claim),
        Kind::Choose(_) | Kind::Change(_) | Kind::Order(_) => None,
    }
}

/// The words that open the card of this answer.
pub fn invitation(props: &QuestionProps, answer: &Answer) -> &'static str {
    let has_fix = claim_of(props).is_some_and(|claim| claim.fix.is_some());
    match Picture::of(props, answer) {
        Some(picture) if has_fix && picture.fails(props) => props.words().watch_and_fix,
        Some(picture) => watch_label(picture.fails(props), props.words()),
        None => props.words().see_more,
    }
}

pub fn watch_label(fails: bool, words: &Words) -> &'static str {
    if fails { words.watch_it_fail } else { words.watch_it_run }
}

/// A side stays in the page once it has been shown, so that it keeps its slider's position.
#[component]
pub fn Card(CardProps { question: props, answer, reminder }: &CardProps) -> Html {
    let shows_remedy = use_state_eq(|| false);
    let has_shown_remedy = use_mut_ref(|| false);
    *has_shown_remedy.borrow_mut() |= *shows_remedy;
    let picture = Picture::of(props, answer);
    let remedy = Remedy::of(props, picture.as_ref());
    let fails = picture.as_ref().is_some_and(|picture| picture.fails(props));
    // A wrong option's feedback describes the failing picture, so it leaves with that side.
    let has_explanation = reminder.is_some() || props.question().wrong_choice(answer).is_some();

    let remedy_side = remedy.filter(|_| *has_shown_remedy.borrow()).map(|remedy| match remedy {
        Remedy::Fix(claim, fix) => fixed(props, claim, fix, answer),
        Remedy::Colleague(claim, own) => colleagues(props, claim, own, answer),
    });
    translatable(html! {
        <div class="fl-card">
            { remedy.map(|remedy| switch(props, remedy, fails, &shows_remedy)) }
            <div class="fl-card-side" hidden={*shows_remedy}>
                if has_explanation { { feedback::paragraph(props, feedback::explanation(props, answer)) } }
                { listing(props, remedy) }
                <div class="fl-alive">{ picture.and_then(|picture| picture.view(props)) }</div>
                { answers(props, answer, reminder.clone()) }
                if remedy.is_none() { { advice(props, answer) } }
                { feedback::link(props, answer) }
            </div>
            <div class="fl-card-side" data-remedy="" hidden={!*shows_remedy}>{ remedy_side }</div>
        </div>
    })
}

fn switch(
    props: &QuestionProps,
    remedy: Remedy<'_>,
    fails: bool,
    shows_remedy: &UseStateHandle<bool>,
) -> Html {
    let words = props.words();
    let second = match remedy {
        Remedy::Fix(..) => words.with_the_fix,
        Remedy::Colleague(..) => words.colleagues_code,
    };
    let button = |label: &'static str, is_remedy: bool| {
        let setter = shows_remedy.setter();
        let onclick = Callback::from(move |_| setter.set(is_remedy));
        let is_pressed = **shows_remedy == is_remedy;
        html! { <button type="button" aria-pressed={is_pressed.to_string()} {onclick}>{ label }</button> }
    };
    html! { <div class="fl-card-switch">{ button(watch_label(fails, words), false) }{ button(second, true) }</div> }
}

/// The colleague's code doesn't stand above a picture of other code, if that would make right code look wrong.
fn listing(props: &QuestionProps, remedy: Option<Remedy<'_>>) -> Option<Html> {
    match remedy {
        Some(Remedy::Colleague(..)) => None,
        Some(Remedy::Fix(..)) | None => Some(claim::code(props, claim_of(props)?)),
    }
}

/// What the reader has said, and the right option. Below a question, only what isn't there already.
fn answers(props: &QuestionProps, answer: &Answer, reminder: Option<Html>) -> Html {
    let is_alone = reminder.is_some();
    let picked = props.question().picked(answer);
    let is_wrong = !picked.is_empty() && !props.question().is_solved_by(answer);
    html! {
        <div class="fl-card-answers">
            { reminder }
            if is_wrong && is_alone {
                <p class="fl-small-print">{ props.words().you_chose }{ options::quoted(props, &picked) }</p>
            }
            if is_alone || is_wrong { { feedback::key(props) } }
        </div>
    }
}

/// For a question without an executed fix: that there's nothing to fix, and its belief's sentence.
fn advice(props: &QuestionProps, answer: &Answer) -> Html {
    let question = props.question();
    let is_true = claim_of(props).is_some_and(Claim::is_true);
    let stated = question.chosen(answer).and_then(|choice| props.belief_of(choice));
    let topic = props.quiz.host.belief(&question.misconception).filter(|_| !is_true);
    let sentence = stated.or(topic).map_or("", |belief| &belief.fix);
    let label = if is_true { props.words().for_other_code } else { props.words().in_general };
    html! {
        <>
            if is_true { <p>{ props.words().nothing_to_fix }</p> }
            { direction(label, sentence) }
        </>
    }
}

/// A belief's own sentence on what to do.
pub fn direction(label: &str, sentence: &str) -> Option<Html> {
    (!sentence.is_empty())
        .then(|| html! { <p class="fl-belief-fix"><b>{ label }</b>{ with_code(sentence) }</p> })
}

fn fixed(props: &QuestionProps, claim: &Claim<String>, fix: &Fix<String>, answer: &Answer) -> Html {
    let name = format!("{}.fixed", props.question().id);
    let promise = fix.promise.replace('`', "");
    let href = fix.link.as_ref().and_then(|link| {
        if link.starts_with("https://") {
            Some(link.clone())
        } else {
            props.quiz.host.address(link)
        }
    });
    html! {
        <>
            { claim::patch(props, claim, fix) }
            if let Some(picture) = Source::of_fix(fix) {
                <div class="fl-alive">{ picture.view(props, &name, &promise) }</div>
            } else {
                <p><b>{ props.words().unproved_promise }</b>{ with_code(&fix.promise) }</p>
            }
            if !fix.limit.is_empty() { <p>{ props.words().limit }{ props.text(&fix.limit) }</p> }
            if let Some(href) = href {
                <p class="fl-read-why"><a {href}>{ props.words().tested_code }</a></p>
            } else {
                { feedback::link(props, answer) }
            }
        </>
    }
}

fn colleagues(
    props: &QuestionProps,
    claim: &Claim<String>,
    own: Source<'_>,
    answer: &Answer,
) -> Html {
    html! {
        <>
            { claim::code(props, claim) }
            <div class="fl-alive">{ own.view(props, &props.picture_name(), "") }</div>
            { advice(props, answer) }
            { feedback::link(props, answer) }
        </>
    }
}
