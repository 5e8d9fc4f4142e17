//! Exercises: questions that ask you to change a timeline until it shows something. They notice by themselves when it does.

mod kept;
mod result;
pub mod stage;
mod state;
mod text;

use super::{
    answer::{Answer, announce},
    cards,
    question_props::QuestionProps,
    shown::Editable,
    words::Word,
};
use crate::ui::{
    list::each, note::unsaved_warning, share::use_changes, spans::with_code, storage::Area,
    translatable::translatable,
};
use fencelab_lesson::Grade;
use fencelab_lesson::record::{StoredAnswer, key};
use gloo_timers::callback::Timeout;
use state::{Act, Exercise};
use yew::prelude::*;

/// The number of changes without success after which there is help.
const TRIES: u8 = 3;
/// How long a text must stay the same to count as a try, in milliseconds.
const LASTS: u32 = 1_000;

/// The goals, the picture, the result, and the options. Whatever appears later is below them, so nothing moves under the
/// reader's hand.
#[component]
pub fn Change(props: &QuestionProps) -> Html {
    let (item, lang) = (props.item(), props.data.lang);
    let is_kept = !props.data.still && !props.data.is_review();
    let key = is_kept.then(|| key::edit(&props.data.lesson, &item.id));
    let (exercise, is_saved) = kept::use_kept(&props.item, key.as_deref());
    let act = {
        let dispatcher = exercise.dispatcher();
        use_callback((), move |act: Act, ()| dispatcher.dispatch(act))
    };
    let earlier = use_memo((), |()| {
        is_kept.then(|| StoredAnswer::load(&Area::Browser, &props.data.lesson, &item.id)).flatten()
    });
    let earlier = Option::as_ref(&earlier).map(|earlier| earlier.given.as_str());
    let text = exercise.text();
    // Grading a typed repair tries its other orders.
    let grade = use_memo((text.to_owned(), item.id.clone()), |_| item.grade(text, lang));
    let is_right = grade.is_right() || (earlier == Some(text) && item.was_right(text));
    let needs_help = use_tries(&exercise, is_right) == TRIES;
    let (give_up, is_lost) = use_record(props, &exercise, earlier.is_some(), is_right, needs_help);
    let gave_up = use_state_eq(|| false);
    let solve = {
        let (gave_up, solution) = (gave_up.setter(), item.solution.clone());
        act.reform(move |_: MouseEvent| {
            give_up.emit(());
            gave_up.set(true);
            Act::Open(solution.clone())
        })
    };
    let slider = stage::grip(&exercise, lang).map(|grip| (grip, act.reform(Act::Grip)));
    let stage = stage::use_stage(props, &exercise.story, slider);
    let root = use_node_ref();
    use_changes(&root, text, exercise.story.headline.as_text(), exercise.grab.is_some());

    let praise = if *gave_up && text == item.solution { Word::Solution } else { Word::Right };
    let [verdict, reason] = match is_right {
        true => [props.say(praise).to_owned(), exercise.outcome(lang)],
        false => result::unsolved(props, &exercise, &grade),
    };
    let smaller = if grade.is_smallest { "" } else { props.say(Word::Smaller) };
    let buttons = fencelab_diagram::words::words(lang);
    translatable(html! {
        <div class="fl-change" ref={root} data-key={key}>
            <div class="fl-aim"><strong>{ props.say(Word::Goal) }</strong>{ goals(&grade) }</div>
            { stage }
            <p class="fl-so-far" role="status" data-right={is_right.then_some("true")}>
                <strong>{ verdict }</strong>{ " " }{ with_code(&reason) }
            </p>
            <p class={if item.is_chosen() { "fl-first-counts" } else { "fl-hidden" }}>{ props.say(Word::FirstCounts) }</p>
            { options(props, &exercise, &act) }
            <p class={classes!("fl-why", hidden(!is_right))}>{ smaller }{ " " }{ with_code(&item.smallest) }{ " " }{ with_code(&item.explain) }</p>
            <div class="fl-foot">
                <button type="button" name="reset" disabled={!exercise.is_changed()} onclick={open(&act, &item.timeline)}>{ buttons.reset }</button>
                <button type="button" class={hidden(exercise.replaced.is_none())}
                    onclick={exercise.replaced.as_ref().map(|text| open(&act, text))}>{ buttons.own }</button>
                <button type="button" class={hidden(!needs_help)} onclick={solve}>{ props.say(Word::Solve) }</button>
            </div>
            <div>{ is_right.then(|| html! { <Editable question={props.clone()} text={text.to_owned()} /> }) }</div>
            { text::view(props, &exercise, &act, needs_help) }
            { unsaved_warning(is_saved && !is_lost, lang) }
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
fn options(props: &QuestionProps, exercise: &Exercise, act: &Callback<Act>) -> Html {
    let item = props.item();
    let buttons = item.controls.versions.iter().enumerate().skip(1).map(|(place, version)| {
        let is_on = exercise.chosen() == Some(place);
        let onclick = open(act, if is_on { &item.timeline } else { &version.timeline });
        html! {
            <button key={place} type="button" aria-pressed={is_on.to_string()} disabled={props.data.still}
                {onclick}>{ with_code(&version.text) }</button>
        }
    });
    html! { <div class="fl-offers">{ each(buttons) }</div> }
}

/// Counts the changes that lasted for a moment and didn't work, up to `TRIES`.
#[hook]
fn use_tries(exercise: &Exercise, is_right: bool) -> u8 {
    let tries = use_state_eq(|| 0_u8);
    let (count, is_try) =
        (*tries, !is_right && exercise.is_changed() && exercise.parsed.is_readable());
    use_effect_with(exercise.text().to_owned(), move |_| {
        let timer = is_try.then(|| Timeout::new(LASTS, move || tries.set((count + 1).min(TRIES))));
        move || drop(timer)
    });
    count
}

/// Records what happens until the reader first succeeds or gives up. Returns how to give up, and whether saving failed.
#[hook]
fn use_record(
    props: &QuestionProps,
    exercise: &Exercise,
    is_answered: bool,
    is_right: bool,
    had_help: bool,
) -> (Callback<()>, bool) {
    let is_lost = use_state_eq(|| false);
    let is_recorded = use_mut_ref(|| is_answered);
    let has_missed = use_mut_ref(|| false);
    {
        // Where choosing is all there is to do, a wrong option is a wrong answer.
        let is_open = props.item.controls.is_choice() && !is_right && !*is_recorded.borrow();
        let missed = exercise.chosen().filter(|place| *place > 0 && is_open);
        let (props, has_missed, is_first) =
            (props.clone(), has_missed.clone(), use_mut_ref(|| true));
        use_effect_with(missed, move |missed| {
            *has_missed.borrow_mut() |= missed.is_some();
            // What the page opens with was recorded when it was chosen.
            if !is_first.replace(false) && missed.is_some() {
                cards::answered(&props, None, false, false);
                announce(&props, false, false, None);
            }
        });
    }
    let record = {
        let (props, text, is_lost) = (props.clone(), exercise.text().to_owned(), is_lost.setter());
        Callback::from(move |(is_right, is_guess): (bool, bool)| {
            if !is_recorded.replace(true) {
                let lost = !cards::answered(&props, None, is_right, is_guess);
                // A stored text that meets the goal stands for a solved exercise.
                let given = if is_right { &text } else { &props.item().timeline }.clone();
                let mut answer = Answer { given, checked: true, lost, ..Answer::default() };
                if !props.data.is_review() {
                    answer.save(&props.data.lesson, &props.item);
                }
                is_lost.set(answer.lost);
                announce(&props, is_right, false, None);
            }
        })
    };
    let give_up = record.reform(|()| (false, false));
    // After help or a wrong option, it's no more than a right guess.
    let is_guess = had_help || *has_missed.borrow();
    use_effect_with(is_right, move |is_right| {
        if *is_right {
            record.emit((true, is_guess));
        }
    });
    (give_up, *is_lost)
}

/// What the run has to show, and whether it does.
pub fn goals(grade: &Grade) -> Html {
    let goals = grade.goals.iter().enumerate().map(|(place, goal)| {
        let class = if goal.is_met { "fl-met" } else { "fl-unmet" };
        html! { <li key={place} {class}>{ &goal.text }</li> }
    });
    html! { <ul class="fl-goals">{ each(goals) }</ul> }
}
