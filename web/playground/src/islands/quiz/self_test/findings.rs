//! The result of a self-test: the beliefs that its answers point to, those that have gone, and each answer's feedback.

use super::state::TestState;
use crate::{
    islands::quiz::{
        answer::Answer,
        choose, claim,
        data::{QuizData, SelfTestData},
        feedback,
        question::result_of_choice,
        question_props::QuestionProps,
        result::{
            self, folded_list, quoted,
            words::{self, Word},
        },
        words::Word as QuizWord,
    },
    ui::{spans::with_code, storage::memory},
};
use fencelab_lesson::review::BeliefView;
use std::cmp::Reverse;
use yew::prelude::*;

#[derive(Clone, Copy)]
struct Answered<'a> {
    question: &'a QuestionProps,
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
    fn new(questions: &'a [QuestionProps], answers: &'a [Answer]) -> Self {
        let mut findings = Self::default();
        for (question, answer) in questions.iter().zip(answers) {
            let answered = Answered { question, answer };
            let belief = answer
                .belief(&question.item)
                .and_then(|id| question.data.beliefs.get_key_value(id));
            match belief {
                Some((id, view)) => match findings.beliefs.iter_mut().find(|held| held.id == id) {
                    Some(held) if question.item.misconception == *id => {
                        held.answers.insert(0, answered)
                    }
                    Some(held) => held.answers.push(answered),
                    None => findings.beliefs.push(HeldBelief { id, view, answers: vec![answered] }),
                },
                None if answer.is_right(&question.item) => findings.right.push(answered),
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
                && self.right.iter().any(|answered| answered.question.item.offers(&topic.id))
                && self.beliefs.iter().all(|held| *held.id != topic.id)
                && memory().named_by(topic).is_empty()
        });
        gone.filter_map(|topic| data.beliefs.get(&topic.id)).collect()
    }

    /// The address of the first section to read.
    fn first_section(&self, data: &QuizData) -> Option<String> {
        let topics = self.not_known.iter().map(|answered| &answered.question.item.misconception);
        let mut ids = self.beliefs.iter().map(|held| held.id).chain(topics);
        data.address(&ids.find_map(|id| data.beliefs.get(id)?.section.as_ref())?.address)
    }
}

pub fn view(
    data: &QuizData,
    test: &SelfTestData,
    questions: &[QuestionProps],
    state: &TestState,
) -> Html {
    let lang = data.lang;
    let findings = Findings::new(questions, &state.answers);
    let Findings { beliefs, not_known, right } = &findings;
    let gone = findings.gone(&state.earlier_beliefs, data);
    let gone_rows = gone.iter().map(|belief| html! { <li><s>{ quoted(&belief.belief) }</s></li> });
    let belief_rows =
        beliefs.iter().map(|held| belief_row(held, state.earlier_beliefs.contains(held.id)));
    html! {
        <>
            { head(data, &findings, gone.len()) }
            <ul class="fl-beliefs" data-ideas="held">{ for belief_rows }</ul>
            { folded_list("gone", &words::beliefs_gone(gone.len(), lang), true, gone_rows.collect()) }
            { folded_list("not-known", &words::not_known(not_known.len(), lang), beliefs.is_empty(), answer_rows(not_known)) }
            { folded_list("known", &words::got_right(right.len(), lang), false, answer_rows(right)) }
            <div class="fl-result-buttons">
                if let Some(href) = findings.first_section(data) {
                    <a class="go" {href}>{ Word::ReadFirst.in_lang(lang) }</a>
                } else if let Some(onward) = &test.onward {
                    { onward.view(data.home.as_deref(), "go") }
                }
                if let Some(value) = data.address(&format!("{}/", data.lesson)) {
                    <button type="button" name="share" {value}>{ Word::Share.in_lang(lang) }</button>
                }
            </div>
            // The page's script says here what became of the link.
            <p class="fl-shared" role="status" />
            <p class="fl-small-print" hidden={test.is_guest || state.is_lost}>
                if right.len() < questions.len() {
                    <a href={data.address("review/")}>{ Word::Tomorrow.in_lang(lang) }</a>{ " " }
                }
                { Word::StaysHere.in_lang(lang) }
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
    let mut standing = words::score(right.len(), data.items.len(), lang);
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
            Word::AfterMisses.in_lang(lang),
        )
    } else {
        result::head(&standing, Word::AllRight.in_lang(lang), Word::AfterAllRight.in_lang(lang))
    }
}

/// The belief fails in the picture of its first answer.
fn belief_row(held: &HeldBelief<'_>, was_held: bool) -> Html {
    let Answered { question, answer } = held.answers[0];
    let data = &question.data;
    let picture = feedback::picture(question, answer).map(|picture| html! {
        <>
            <p class="fl-asked">{ title(question) }</p>
            { answer.chosen(&question.item).and_then(|choice| feedback::paragraph(&choice.feedback)) }
            <div class="fl-alive">{ picture }</div>
        </>
    });
    let answers = html! {
        <>
            <p class="fl-small-print">{ Word::YourAnswers.in_lang(data.lang) }</p>
            <ul>{ answer_row(held.answers[0], Html::default()) }{ for answer_rows(&held.answers[1..]) }</ul>
        </>
    };
    html! {
        <li key={held.id.clone()} data-belief={held.id.clone()}>
            if was_held { <p class="fl-small-print">{ Word::AsBefore.in_lang(data.lang) }</p> }
            { result::belief(data, held.view, picture, Some(answers)) }
            { feedback::link(question, answer) }
        </li>
    }
}

fn answer_rows(answers: &[Answered<'_>]) -> Vec<Html> {
    let with_picture = |answered: &Answered<'_>| {
        answer_row(*answered, feedback::picture_and_link(answered.question, answered.answer))
    };
    answers.iter().map(with_picture).collect()
}

/// A question that opens with the reader's answer and the right one. A figure in it wakes up only then.
fn answer_row(answered: Answered<'_>, picture: Html) -> Html {
    let Answered { question, answer } = answered;
    html! {
        <li key={question.place}>
            <details data-chosen={result_of_choice(&question.item, answer)}>
                <summary>{ title(question) }</summary>
                { facts(question) }
                { chosen(answered) }
                if answer.is_right(&question.item) {
                    { feedback::paragraph(&question.item.explain) }
                } else {
                    { feedback::solution(question) }
                }
                { picture }
            </details>
        </li>
    }
}

/// The question's number, and the colleague's words or else its text.
fn title(question: &QuestionProps) -> Html {
    let item = question.item();
    let text =
        item.claim.as_ref().map_or_else(|| with_code(&item.stem), |claim| quoted(&claim.says));
    html! { <>{ words::question_label(question.place + 1, question.data.lang) }{ text }</> }
}

/// What the title leaves out.
fn facts(question: &QuestionProps) -> Html {
    let item = question.item();
    html! {
        if let Some(claim) = &item.claim {
            { feedback::paragraph(&item.stem) }
            { claim::code(claim, question.data.lang) }
        } else {
            { feedback::paragraph(&item.setting) }
        }
    }
}

/// The reader's option, with its mark and its feedback.
fn chosen(Answered { question, answer }: Answered<'_>) -> Option<Html> {
    let choice = answer.chosen(&question.item)?;
    Some(html! {
        <>
            <p class="fl-given-answer">
                <span class="fl-mark-of-choice"><strong>{ choose::mark(question, choice) }</strong>{ question.say(QuizWord::YouSaid) }</span>
                { choose::text(question, choice) }
            </p>
            { feedback::paragraph(&choice.feedback) }
        </>
    })
}
