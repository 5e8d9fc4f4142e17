//! The review page: what the reader's cards say, and behind one button, the questions.

use super::{
    list::{questions, use_credits},
    result::{self, folded_list, use_screen},
    site::quiz_context,
    words::{self, words},
};
use crate::{
    islands::quiz::{
        data::{QuizData, QuizProps},
        kinds::{self, QuestionProps, QuizContext, card, feedback},
    },
    ui::{
        hooks::use_redraw_on,
        spans::with_code,
        storage::{Area, memory},
        translatable::translatable,
    },
};
use fencelab_lesson::{
    question::{Answer, Question, interview::Point},
    record::{InterviewAnswer, parts_of_pick},
    review::{BeliefView, TopicView},
};
use std::rc::Rc;
use yew::prelude::*;

/// A longer list of right answers is folded.
const OPEN_ROWS_MAX: usize = 2;

/// The questions for a round of practice or, without one, those that are due.
fn chosen_questions(data: &QuizData) -> Vec<Question<String>> {
    let chosen = match data.round {
        _ if data.still => Vec::new(),
        Some(round) => memory().practice(&data.quiz.items, &data.topics, round),
        None => memory().due(&data.quiz.items, &data.topics),
    };
    chosen.into_iter().cloned().collect()
}

/// The result would give the answers away, so it's a screen of its own, in the place after the last question.
#[component]
pub fn Review(QuizProps { data }: &QuizProps) -> Html {
    let quiz = use_memo((), |()| quiz_context(data, chosen_questions(data)));
    let count = quiz.questions.len();
    let current = use_state_eq(|| if data.round.is_some() { 0 } else { count });
    let has_begun = use_state_eq(|| data.round.is_some());
    let shows_result = *current == count;
    let root = use_screen(usize::from(shows_result));

    // Another tab may have moved cards, or the page from which the reader has come back.
    use_redraw_on("storage");
    use_redraw_on("pageshow");
    let credits = use_credits(&quiz);

    let set_current = current.setter();
    let set_begun = has_begun.setter();
    let show = Callback::from(move |place| {
        set_current.set(place);
        set_begun.set(true);
    });
    let button = if count > 0 && !*has_begun {
        html! { <button key="due" type="button" name="due" class="fl-main" onclick={show.reform(|_| 0)}>{ words::answer_due(count, data.lang) }</button> }
    } else {
        // The page's script answers this button, since it chooses other numbers and another order.
        html! { <button key="practice" type="button" name="practice" class="fl-main" disabled={data.still} hidden={data.topics.is_empty()}>{ words(data.lang).practice }</button> }
    };
    translatable(html! {
        <div class="fl fl-quiz fl-whole-page" lang={data.lang.as_tag()} ref={root}>
            { questions(&quiz, &credits, *current, &show, true) }
            <div class="fl-quiz-result">if shows_result { { view(data, &quiz, button) } }</div>
        </div>
    })
}

/// The rows of all topics, by what their cards say.
#[derive(Default)]
struct Rows<'a> {
    named: Vec<(&'a BeliefView, Html)>,
    missed: Vec<Html>,
    known: Vec<Html>,
    untried: Vec<Html>,
    /// The points that an interview answer has left out. A point says more than its topic's questions ask, so only a
    /// better answer takes it off this list.
    left_out: Vec<Html>,
}

/// The points that the reader's interview answers have left out.
fn left_out(data: &QuizData) -> Vec<&Point<String>> {
    if data.still {
        return Vec::new();
    }
    let interviews = data.interviews.iter();
    interviews
        .flat_map(|(lesson, points)| InterviewAnswer::left_out(&Area::Browser, lesson, points))
        .collect()
}

fn left_out_row(data: &QuizData, quiz: &QuizContext, point: &Point<String>) -> Html {
    let page = data.listed.as_ref().and_then(|all| all.get(&point.misconception)?.page.as_ref());
    html! {
        <li>
            <p data-missed="">{ with_code(&point.text) }</p>
            { page.and_then(|page| feedback::read_why(quiz, page)) }
        </li>
    }
}

fn rows<'a>(data: &'a Rc<QuizData>, quiz: &QuizContext) -> Rows<'a> {
    let memory = (!data.still).then(memory);
    let left_out = left_out(data).into_iter().map(|point| left_out_row(data, quiz, point));
    let mut rows = Rows { left_out: left_out.collect(), ..Rows::default() };
    for topic in &data.topics {
        let Some(listed) = data.listed.as_ref().and_then(|all| all.get(&topic.id)) else {
            continue;
        };
        let card = memory.as_ref().and_then(|memory| memory.card(&topic.id));
        let is_named = memory.as_ref().is_some_and(|memory| !memory.named_by(topic).is_empty());
        let belief = data.beliefs.get(&topic.id).filter(|_| is_named);
        // A named belief has its link in its card.
        let section = listed.page.as_ref().filter(|_| belief.is_none());

        let row = html! {
            <li key={topic.id.clone()} data-belief={topic.id.clone()}>
                if let Some(belief) = belief {
                    { named_belief(data, quiz, topic, belief) }
                } else {
                    <p>{ with_code(&listed.name) }</p>
                }
                { section.and_then(|section| feedback::read_why(quiz, section)) }
            </li>
        };
        match (belief, card) {
            (Some(belief), _) => rows.named.push((belief, row)),
            (None, Some(card)) if card.is_known => rows.known.push(row),
            (None, Some(_)) => rows.missed.push(row),
            (None, None) if topic.is_retired => {}
            (None, None) => rows.untried.push(row),
        }
    }
    rows
}

/// The card of the answer that has last named a belief or, if the page lacks that question, of the belief itself.
fn named_belief(
    data: &Rc<QuizData>,
    quiz: &QuizContext,
    topic: &TopicView,
    belief: &BeliefView,
) -> Html {
    if let Some((question, answer)) = last_answer(data, topic) {
        let quiz = Rc::new(quiz_context(data, vec![question.clone()]));
        let props = QuestionProps::alone(quiz, 0, false);
        let card = result::card(&props, &answer, Some(result::subject(&props)));
        return result::belief(belief, card::invitation(&props, &answer), card);
    }

    let words = kinds::words::words(data.lang);
    let figure = belief.figure.as_deref().unwrap_or_default();
    let invitation =
        quiz.host.fails(figure).map_or(words.see_more, |fails| card::watch_label(fails, words));
    let page = data.listed.as_ref().and_then(|all| all.get(&topic.id)?.page.as_ref());
    let card = html! {
        <div class="fl-card">
            if !belief.answer.is_empty() { <p>{ with_code(&belief.answer) }</p> }
            <div class="fl-alive">{ quiz.host.figure(figure, &format!("{}.belief", topic.id), "") }</div>
            { card::direction(words.in_general, &belief.fix) }
            { belief.section.as_ref().or(page).and_then(|section| feedback::read_why(quiz, section)) }
        </div>
    };
    result::belief(belief, invitation, card)
}

fn last_answer<'a>(
    data: &'a QuizData,
    topic: &TopicView,
) -> Option<(&'a Question<String>, Answer)> {
    let pick = memory().last_pick(topic)?;
    let (question, option) = parts_of_pick(&pick)?;
    Some((data.question(question)?, Answer::Chosen(option.to_owned())))
}

fn view(data: &Rc<QuizData>, quiz: &QuizContext, button: Html) -> Html {
    let lang = data.lang;
    let rows = rows(data, quiz);
    let head = head(data, &rows);
    let Rows { named, missed, known, untried, left_out } = rows;
    let has_beliefs = !named.is_empty();
    html! {
        <>
            { head }
            <ul class="fl-beliefs" data-ideas="held">{ for named.into_iter().map(|(_, row)| row) }</ul>
            <div class="fl-result-buttons">{ button }</div>
            { folded_list("held", &words::missed_or_guessed(missed.len(), lang), !has_beliefs, missed) }
            { folded_list("left-out", &words::left_out(left_out.len(), lang), true, left_out) }
            { folded_list("known", &words::got_right(known.len(), lang), known.len() <= OPEN_ROWS_MAX, known) }
            { folded_list("new", &words::not_tried(untried.len(), lang), false, untried) }
        </>
    }
}

fn head(data: &QuizData, Rows { named, missed, known, left_out, .. }: &Rows<'_>) -> Html {
    let lang = data.lang;
    let tried = named.len() + missed.len() + known.len();
    if tried == 0 {
        return result::head("", words(lang).nothing_yet, words(lang).how_it_works);
    }

    let headline = if !named.is_empty() {
        words::beliefs_found(named.len(), lang)
    } else if !missed.is_empty() {
        words::ideas_to_practice(missed.len(), lang)
    } else if !left_out.is_empty() {
        words::ideas_to_practice(left_out.len(), lang)
    } else {
        words(lang).nothing_missed.to_owned()
    };
    let advice = result::reading_time(data, named.iter().map(|(belief, _)| *belief));
    result::head(&words::ideas_right(known.len(), tried, lang), &headline, &advice)
}
