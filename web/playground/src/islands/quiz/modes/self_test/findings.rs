//! The result of a self-test: the beliefs that its answers point to, those that have gone, and each answer's feedback.

use super::state::TestState;
use crate::{
    islands::quiz::{
        data::QuizData,
        kinds::{QuestionProps, claim, feedback, options},
        modes::{
            result::{self, folded_list, quoted},
            words::{self, words},
        },
    },
    ui::{spans::with_code, storage::memory},
};
use fencelab_lesson::{
    question::{Answer, Kind},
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
    /// Wrong, without a belief.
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
                None => findings.not_known.push(answered),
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
        let topics = self.not_known.iter().map(|answered| &answered.props.question().misconception);
        let mut ids = self.beliefs.iter().map(|held| held.id).chain(topics);
        data.address(&ids.find_map(|id| data.beliefs.get(id)?.section.as_ref())?.address)
    }
}

pub fn view(
    data: &QuizData,
    questions: &[QuestionProps],
    state: &TestState,
    is_guest: bool,
) -> Html {
    let lang = data.lang;
    let findings = Findings::new(data, questions, state);
    let Findings { beliefs, not_known, right } = &findings;
    let gone = findings.gone(&state.earlier_beliefs, data);
    let gone_rows = gone.iter().map(|belief| html! { <li><s>{ quoted(&belief.belief) }</s></li> });
    let belief_rows =
        beliefs.iter().map(|held| belief_row(data, held, state.earlier_beliefs.contains(held.id)));
    html! {
        <>
            { head(data, &findings, gone.len()) }
            <ul class="fl-beliefs" data-ideas="held">{ for belief_rows }</ul>
            { folded_list("gone", &words::beliefs_gone(gone.len(), lang), true, gone_rows.collect()) }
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
            <p class="fl-small-print" hidden={is_guest || state.is_lost}>
                if right.len() < questions.len() {
                    <a href={data.address("review/")}>{ words(lang).tomorrow }</a>{ " " }
                }
                { words(lang).stays_here }
            </p>
        </>
    }
}

fn head(
    data: &QuizData,
    Findings { beliefs, not_known, right }: &Findings<'_>,
    gone: usize,
) -> Html {
    let lang = data.lang;
    let mut standing = words::score(right.len(), data.quiz.items.len(), lang);
    if gone > 0 {
        standing = format!("{standing} · {}", words::beliefs_gone(gone, lang));
    }

    if !beliefs.is_empty() {
        let advice = result::reading_time(data, beliefs.iter().map(|held| held.view));
        result::head(&standing, &words::beliefs_found(beliefs.len(), lang), &advice)
    } else if !not_known.is_empty() {
        result::head(
            &standing,
            &words::questions_to_look_at(not_known.len(), lang),
            words(lang).after_misses,
        )
    } else {
        result::head(&standing, words(lang).all_right, words(lang).after_all_right)
    }
}

/// The belief fails in the picture of its first answer.
fn belief_row(data: &QuizData, held: &HeldBelief<'_>, was_held: bool) -> Html {
    let Answered { props, answer } = held.answers[0];
    let picture = feedback::picture(props, answer, true).map(|picture| html! {
        <>
            <p class="fl-asked">{ title(props) }</p>
            { props.question().chosen(answer).and_then(|choice| feedback::paragraph(&choice.feedback)) }
            <div class="fl-alive">{ picture }</div>
        </>
    });
    let answers = html! {
        <>
            <p class="fl-small-print">{ words(data.lang).your_answers }</p>
            <ul>{ answer_row(held.answers[0], Html::default()) }{ for answer_rows(&held.answers[1..]) }</ul>
        </>
    };
    html! {
        <li key={held.id.clone()} data-belief={held.id.clone()}>
            if was_held { <p class="fl-small-print">{ words(data.lang).as_before }</p> }
            { result::belief(data, held.view, picture, Some(answers)) }
            { feedback::link(props, answer) }
        </li>
    }
}

fn answer_rows(answers: &[Answered<'_>]) -> Vec<Html> {
    let with_picture = |answered: &Answered<'_>| {
        answer_row(*answered, feedback::picture_and_link(answered.props, answered.answer, true))
    };
    answers.iter().map(with_picture).collect()
}

/// A question that opens with the reader's answer and the right one. A figure in it wakes up only then.
fn answer_row(answered: Answered<'_>, picture: Html) -> Html {
    let Answered { props, answer } = answered;
    let question = props.question();
    html! {
        <li key={props.place}>
            <details data-chosen={options::result(question, answer)}>
                <summary>{ title(props) }</summary>
                { facts(props) }
                { chosen(answered) }
                if question.is_solved_by(answer) {
                    { feedback::paragraph(&question.explain) }
                } else {
                    { feedback::solution(props) }
                }
                { picture }
            </details>
        </li>
    }
}

/// The question's number, and the colleague's words or else its text.
fn title(props: &QuestionProps) -> Html {
    let text = match &props.question().kind {
        Kind::Claim(claim) => quoted(&claim.says),
        _ => with_code(&props.question().stem),
    };
    html! { <>{ words::question_label(props.place + 1, props.quiz.lang) }{ text }</> }
}

/// What the title leaves out.
fn facts(props: &QuestionProps) -> Option<Html> {
    let question = props.question();
    match &question.kind {
        Kind::Claim(own) => {
            Some(html! { <>{ feedback::paragraph(&question.stem) }{ claim::code(props, own) }</> })
        }
        Kind::Choose(choose) => feedback::paragraph(&choose.facts),
        Kind::Change(_) | Kind::Order(_) => None,
    }
}

/// The reader's option, with its mark and its feedback.
fn chosen(Answered { props, answer }: Answered<'_>) -> Option<Html> {
    let choice = props.question().chosen(answer)?;
    Some(html! {
        <>
            <p class="fl-given-answer">
                <span class="fl-mark-of-choice"><strong>{ options::mark(props, choice) }</strong>{ props.words().you_said }</span>
                { options::text(props, choice) }
            </p>
            { feedback::paragraph(&choice.feedback) }
        </>
    })
}
