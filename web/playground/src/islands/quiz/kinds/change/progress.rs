//! Follows the reader's tries at an exercise, and reports them up to the first success or until the reader gives up.

use super::state::ExerciseState;
use crate::islands::quiz::kinds::{host::Graded, props::QuestionProps};
use fencelab_lesson::question::Answer;
use gloo_timers::callback::Timeout;
use yew::prelude::*;

/// The number of changes without success after which there is help.
const TRIES: u8 = 3;
/// How long a text must stay the same to count as a try, in milliseconds.
const LASTS: u32 = 1_000;

pub struct Progress {
    /// Whether the text solves the exercise, or did when it was stored.
    pub is_right: bool,
    pub needs_help: bool,
    pub has_given_up: bool,
    /// Whether the point is won or given up already.
    pub is_answered: bool,
    pub give_up: Callback<()>,
    pub is_saved: bool,
}

#[hook]
pub fn use_progress(props: &QuestionProps, state: &ExerciseState, passes: bool) -> Progress {
    let stored = use_memo((), |()| props.quiz.host.stored_answer(props.question()));
    let is_stored = matches!(&*stored, Some(Answer::Changed(text)) if text == state.text());
    let is_right = passes || (is_stored && state.change.was_right(state.text()));
    let needs_help = use_tries(state, is_right) == TRIES;

    let is_answered = use_mut_ref(|| stored.is_some());
    let has_missed = use_misses(props, state, !is_right && !*is_answered.borrow());
    let is_saved = use_state_eq(|| true);
    let answer = {
        let props = props.clone();
        let is_saved = is_saved.setter();
        let is_answered = is_answered.clone();
        Callback::from(move |graded: Graded| {
            // Another tab may have given up, and then its solution has come here as the reader's text.
            if !is_answered.replace(true)
                && props.quiz.host.stored_answer(props.question()).is_none()
            {
                let is_kept = props.quiz.host.save_answer(props.question(), &graded.answer, false);
                let is_reported = props.quiz.host.report(props.question(), &graded);
                is_saved.set(is_kept && is_reported);
            }
        })
    };

    let has_given_up = use_state_eq(|| false);
    let set_given_up = has_given_up.setter();
    // A stored text that misses the goal stands for an exercise that was given up.
    let start = state.change.timeline.clone();
    let give_up = answer.reform(move |()| {
        set_given_up.set(true);
        wrong(&start)
    });

    let solved = Graded {
        answer: Answer::Changed(state.text().to_owned()),
        is_right: true,
        is_guess: false,
        is_lucky: needs_help || has_missed,
    };
    use_effect_with(is_right, move |is_right| {
        if *is_right {
            answer.emit(solved);
        }
    });
    let is_answered = is_right || *is_answered.borrow();
    Progress {
        is_right,
        needs_help,
        is_answered,
        has_given_up: *has_given_up,
        give_up,
        is_saved: *is_saved,
    }
}

fn wrong(text: &str) -> Graded {
    let answer = Answer::Changed(text.to_owned());
    Graded { answer, is_right: false, is_guess: false, is_lucky: false }
}

/// Counts the changes that lasted for a moment and didn't work, up to `TRIES`.
#[hook]
fn use_tries(state: &ExerciseState, is_right: bool) -> u8 {
    let tries = use_state_eq(|| 0_u8);
    let count = *tries;
    let is_try = !is_right && state.is_changed() && state.parsed.is_readable();
    use_effect_with(state.text().to_owned(), move |_| {
        let timer = is_try.then(|| Timeout::new(LASTS, move || tries.set((count + 1).min(TRIES))));
        move || drop(timer)
    });
    count
}

/// Where choosing is all there is to do, a wrong option is a wrong answer. Returns whether there was one.
#[hook]
fn use_misses(props: &QuestionProps, state: &ExerciseState, is_unsolved: bool) -> bool {
    let has_missed = use_mut_ref(|| false);
    let is_first = use_mut_ref(|| true);
    let counts = is_unsolved && state.change.controls.is_choice();
    let missed = state.chosen().filter(|place| *place > 0 && counts);
    *has_missed.borrow_mut() |= missed.is_some();

    let props = props.clone();
    let miss = wrong(state.text());
    use_effect_with(missed, move |missed| {
        // What the page opens with was reported when it was chosen.
        if !is_first.replace(false) && missed.is_some() {
            props.quiz.host.report(props.question(), &miss);
        }
    });
    *has_missed.borrow()
}
