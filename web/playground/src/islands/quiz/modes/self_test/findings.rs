//! The result of a self-test: the beliefs that its answers point to, those that have gone, and each answer's feedback.

use super::state::TestState;
use crate::{
    islands::quiz::{
        data::QuizData,
        kinds::{QuestionProps, card, options},
        modes::{
            result::{self, folded_list, quoted},
            words::{self, words},
        },
    },
    ui::{
        credits::credits_on_page,
        storage::{Area, memory},
    },
};
use fencelab_lesson::{
    question::{Answer, Credit},
    review::BeliefView,
};
use std::cmp::Reverse;
use yew::prelude::*;

#[derive(Clone, Copy)]
struct Answered<'a> {
    props: &'a QuestionProps,
    answer: &'a Answer,
}

struct HeldBelief<'a> {
    id: &'a String,
    view: &'a BeliefView,
    /// The answers that point to it: at least one, and first the question that's mainly about it.
    answers: Vec<Answered<'a>>,
}

#[derive(Default)]
struct Findings<'a> {
    /// The one that was picked most often comes first.
    beliefs: Vec<HeldBelief<'a>>,
    /// A wrong option without a belief.
    wrong: Vec<Answered<'a>>,
    not_known: Vec<Answered<'a>>,
    right: Vec<Answered<'a>>,
}

impl<'a> Findings<'a> {
    fn new(data: &'a QuizData, questions: &'a [QuestionProps], state: &'a TestState) -> Self {
        let mut findings = Self::default();
        for (props, graded) in questions.iter().zip(state.answers.iter().flatten()) {
            let answered = Answered { props, answer: &graded.answer };
            let id =
                props.question().chosen(&graded.answer).and_then(|choice| choice.belief.as_ref());
            match id.and_then(|id| data.beliefs.get_key_value(id)) {
                Some((id, view)) => match findings.beliefs.iter_mut().find(|held| held.id == id) {
                    Some(held) if props.question().misconception == *id => {
                        held.answers.insert(0, answered);
                    }
                    Some(held) => held.answers.push(answered),
                    None => findings.beliefs.push(HeldBelief { id, view, answers: vec![answered] }),
                },
                None if graded.is_right => findings.right.push(answered),
                None if graded.answer == Answer::Nothing => findings.not_known.push(answered),
                None => findings.wrong.push(answered),
            }
        }
        findings.beliefs.sort_by_key(|held| Reverse(held.answers.len()));
        findings
    }

    /// An earlier belief has gone if the reader has passed it over for the right answer, and nothing names it now.
    fn gone(&self, earlier: &[String], data: &'a QuizData) -> Vec<&'a BeliefView> {
        let gone = data.topics.iter().filter(|topic| {
            earlier.contains(&topic.id)
                && self.right.iter().any(|answered| answered.props.question().offers(&topic.id))
                && self.beliefs.iter().all(|held| *held.id != topic.id)
                && memory().named_by(topic).is_empty()
        });
        gone.filter_map(|topic| data.beliefs.get(&topic.id)).collect()
    }

    /// The address of the first section to read.
    fn first_section(&self, data: &QuizData) -> Option<String> {
        let missed = self.wrong.iter().chain(&self.not_known);
        let topics = missed.map(|answered| &answered.props.question().misconception);
        let mut ids = self.beliefs.iter().map(|held| held.id).chain(topics);
        data.address(&ids.find_map(|id| data.beliefs.get(id)?.section.as_ref())?.address)
    }
}

pub fn view(
    data: &QuizData,
    questions: &[QuestionProps],
    test: &TestState,
    is_guest: bool,
) -> Html {
    let lang = data.lang;
    let state = test.shown();
    let findings = Findings::new(data, questions, state);
    let Findings { beliefs, wrong, not_known, right } = &findings;
    let gone = findings.gone(&state.earlier_beliefs, data);
    let gone_rows = gone.iter().map(|belief| html! { <li><s>{ quoted(&belief.belief) }</s></li> });
    let belief_rows =
        beliefs.iter().map(|held| belief_row(data, held, state.earlier_beliefs.contains(held.id)));
    let wrong_title = if beliefs.is_empty() { words::got_wrong } else { words::more_got_wrong };
    html! {
        <>
            { head(data, &findings, questions.len(), gone.len(), test.shows_first) }
            { score_that_counts(data, right.len(), questions.len()) }
            <ul class="fl-beliefs" data-ideas="held">{ for belief_rows }</ul>
            { folded_list("gone", &words::beliefs_gone(gone.len(), lang), true, gone_rows.collect()) }
            { folded_list("wrong", &wrong_title(wrong.len(), lang), beliefs.is_empty(), answer_rows(wrong)) }
            { folded_list("not-known", &words::not_known(not_known.len(), lang), beliefs.is_empty(), answer_rows(not_known)) }
            { folded_list("known", &words::got_right(right.len(), lang), false, answer_rows(right)) }
            <div class="fl-result-buttons">
                if let Some(href) = findings.first_section(data) {
                    <a class="go" {href}>{ words(lang).read_first }</a>
                } else if let Some(onward) = data.self_test.as_ref().and_then(|test| test.onward.as_ref()) {
                    { onward.view(data.home.as_deref(), "go") }
                }
                if let Some(value) = data.address(&format!("{}/", data.lesson)) {
                    <button type="button" name="share" {value}>{ words(lang).share }</button>
                }
            </div>
            // The page's script says here what became of the link.
            <p class="fl-shared" role="status" />
            <p class="fl-small-print" hidden={is_guest || test.is_lost}>
                if right.len() < questions.len() {
                    <a href={data.address("review/")}>{ words(lang).tomorrow }</a>{ " " }
                }
                { words(lang).stays_here }
            </p>
        </>
    }
}

/// After a retake, the host's score still comes from the first answers. Names that score if it differs from the result.
fn score_that_counts(data: &QuizData, right: usize, count: usize) -> Html {
    let credits = credits_on_page().unwrap_or_default();
    let earned = credits.values().filter(|credit| **credit == Credit::Earned).count();
    let agrees = credits.is_empty() || (earned == right && credits.len() == count);
    html! {
        <p class="fl-credit" hidden={agrees}>
            if !agrees { { words::score_stays(earned, credits.len(), data.lang) } }
        </p>
    }
}

fn head(
    data: &QuizData,
    findings: &Findings<'_>,
    count: usize,
    gone: usize,
    is_first_result: bool,
) -> Html {
    let Findings { beliefs, right, .. } = findings;
    let lang = data.lang;
    let mut standing = vec![words::score(right.len(), count, lang)];
    if is_first_result {
        standing.insert(0, words(lang).first_result.to_owned());
    }
    let first_form = data.self_test.as_ref().and_then(|test| test.first_form.as_ref());
    if let Some(marks) = first_form.and_then(|form| form.first_marks(&Area::Browser)) {
        let right = marks.iter().filter(|is_right| **is_right).count();
        standing.push(words::first_score(right, marks.len(), lang));
    }
    if gone > 0 {
        standing.push(words::beliefs_gone(gone, lang));
    }
    let standing = standing.join(" · ");

    if !beliefs.is_empty() {
        let advice = result::reading_time(data, beliefs.iter().map(|held| held.view));
        result::head(&standing, &words::beliefs_found(beliefs.len(), lang), &advice)
    } else if right.len() < count {
        let headline = words::questions_to_look_at(count - right.len(), lang);
        result::head(&standing, &headline, words(lang).after_misses)
    } else {
        result::head(&standing, words(lang).all_right, words(lang).after_all_right)
    }
}

/// The belief opens to the card of its first answer. Further answers follow in rows of their own.
fn belief_row(data: &QuizData, held: &HeldBelief<'_>, was_held: bool) -> Html {
    let Answered { props, answer } = held.answers[0];
    let card = html! {
        <>
            { result::card(props, answer, Some(title(props))) }
            <ul>{ for answer_rows(&held.answers[1..]) }</ul>
        </>
    };
    html! {
        <li key={held.id.clone()} data-belief={held.id.clone()}>
            if was_held { <p class="fl-small-print">{ words(data.lang).as_before }</p> }
            { result::belief(held.view, card::invitation(props, answer), card) }
        </li>
    }
}

/// Questions that each open to their card.
fn answer_rows(answers: &[Answered<'_>]) -> Vec<Html> {
    let row = |&Answered { props, answer }: &Answered<'_>| {
        html! {
            <li key={props.place}>
                <details data-chosen={options::result(props.question(), answer)}>
                    <summary>{ title(props) }</summary>
                    { result::card(props, answer, None) }
                </details>
            </li>
        }
    };
    answers.iter().map(row).collect()
}

fn title(props: &QuestionProps) -> Html {
    html! { <>{ words::question_label(props.place + 1, props.quiz.lang) }{ result::subject(props) }</> }
}
