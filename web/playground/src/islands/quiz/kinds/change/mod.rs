//! Exercises: questions that ask you to change a timeline until it shows something. They notice by themselves when it does.

mod draft;
mod other_order;
mod progress;
mod result;
mod state;
mod text;

use super::{
    props::QuestionProps,
    stage::{Editable, goals, use_stage},
};
use crate::{
    board::AnswerBoard,
    ui::{
        credits::exercise_note, list::each, note::unsaved_warning, share::use_changes,
        spans::with_code, translatable::translatable,
    },
};
use fencelab_lesson::question::Change;
use state::{Act, ExerciseState};
use std::rc::Rc;
use yew::prelude::*;

#[derive(PartialEq, Properties)]
pub struct ExerciseProps {
    pub question: QuestionProps,
    pub change: Rc<Change<String>>,
}

/// The goals, the picture, the result, and the options. Whatever appears later is below them, so nothing moves under the
/// reader's hand.
#[component]
pub fn Exercise(ExerciseProps { question: props, change }: &ExerciseProps) -> Html {
    let lang = props.quiz.lang;
    let words = props.words();
    let draft = draft::use_draft(props, change);
    let state = &*draft.state;
    let dispatcher = draft.state.dispatcher();
    let act = use_callback((), move |act: Act, ()| dispatcher.dispatch(act));

    let text = state.text();
    // Grading a typed repair tries its other orders.
    let grade = use_memo(text.to_owned(), |text| change.grade(text));
    let progress = progress::use_progress(props, state, grade.is_pass());
    let is_right = progress.is_right;
    let solution = change.solution.clone();
    let give_up = progress.give_up.clone();
    let solve = act.reform(move |_| {
        give_up.emit(());
        Act::Open(solution.clone())
    });

    let other_order = other_order::use_other_order(props, state, &grade);
    // An answer that was stored as right stays right, whatever today's rules say.
    let pictured = other_order.shown.as_ref().filter(|_| !is_right);
    let slider =
        state.grip(lang).filter(|_| pictured.is_none()).map(|grip| (grip, act.reform(Act::Grip)));
    let stage =
        use_stage(&props.quiz, pictured.unwrap_or(&state.story), change.controls.end, slider);
    let pictured_goals = change.goals(pictured.map_or(text, |story| story.parsed.text()), lang);
    let root = use_node_ref();
    use_changes(&root, text, state.story.run.outcome.as_text(), state.grab.is_some());

    let [verdict, reason] = if is_right {
        let is_given = progress.has_given_up && text == change.solution;
        [if is_given { words.solution } else { words.right }.to_owned(), state.outcome(lang)]
    } else {
        result::unsolved(state, &grade, lang)
    };
    let smaller =
        if change.smallest.is_empty() || change.is_smallest(text) { "" } else { words.smaller };
    let buttons = fencelab_diagram::words::words(lang);
    translatable(html! {
        <div class="fl-change" ref={root} data-key={draft.key}>
            <div class="fl-aim"><strong>{ words.goal }</strong>{ goals(&pictured_goals) }</div>
            if change.has_machines {
                <AnswerBoard {lang} id={props.stem_id()} is_still={props.quiz.is_still} change={change.clone()}
                    text={text.to_owned()} on_text={act.reform(Act::Type)} />
                <div class={hidden(pictured.is_none())}>{ stage }</div>
            } else {
                { stage }
            }
            <p class="fl-so-far" role="status" data-right={is_right.then_some("true")}>
                <strong>{ verdict }</strong>{ " " }{ with_code(&reason) }
            </p>
            <p class={if props.question().has_one_try() { "fl-first-counts" } else { "fl-hidden" }}>{ words.first_counts }</p>
            { options(props, state, &act) }
            <div>{ other_order.switch.filter(|_| !is_right) }</div>
            <div role="status">{ exercise_note(props.credit, is_right, props.question().has_one_try(), lang) }</div>
            <p class={classes!("fl-why", hidden(!is_right))}>{ smaller }{ " " }{ with_code(&change.smallest) }{ " " }{ props.text(&props.question().explain) }</p>
            <div class="fl-foot">
                <button type="button" name="reset" disabled={!state.is_changed()} onclick={open(&act, &change.timeline)}>{ buttons.reset }</button>
                <button type="button" class={hidden(state.replaced.is_none())}
                    onclick={state.replaced.as_ref().map(|text| open(&act, text))}>{ buttons.own }</button>
                <button type="button" class={hidden(!progress.needs_help || text == change.solution)} onclick={solve}>{ if progress.is_answered { words.solve } else { words.give_up } }</button>
            </div>
            <div>{ is_right.then(|| html! { <Editable question={props.clone()} text={text.to_owned()} /> }) }</div>
            { text::view(props, state, &act, progress.needs_help, is_right) }
            { unsaved_warning(draft.is_saved && progress.is_saved, lang) }
        </div>
    })
}

fn hidden(is_hidden: bool) -> Option<&'static str> {
    is_hidden.then_some("fl-hidden")
}

fn open(act: &Callback<Act>, text: &str) -> Callback<MouseEvent> {
    let text = text.to_owned();
    act.reform(move |_| Act::Open(text.clone()))
}

/// Buttons, since arrow keys would try each radio button on the way. The chosen one leads back to the start.
fn options(props: &QuestionProps, state: &ExerciseState, act: &Callback<Act>) -> Html {
    let Change { controls, timeline, .. } = &*state.change;
    let buttons = controls.versions.iter().enumerate().skip(1).map(|(place, version)| {
        let is_on = state.chosen() == Some(place);
        let onclick = open(act, if is_on { timeline } else { &version.timeline });
        html! {
            <button key={place} type="button" aria-pressed={is_on.to_string()} disabled={props.quiz.is_still}
                {onclick}>{ with_code(&version.text) }</button>
        }
    });
    html! { <div class="fl-offers">{ each(buttons) }</div> }
}
