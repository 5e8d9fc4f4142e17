//! Questions that ask you to change a timeline until it shows something. They notice by themselves when it does, and
//! every solution counts.

use super::{
    answer::{Answer, announce},
    question::QuestionProps,
    review,
    words::Word,
};
use crate::{
    list::each,
    share::{Given, Opened},
    storage,
    timeline::{TimelineIsland, TimelineProps, note},
    translatable::translatable,
    words::words,
};
use fencelab_lesson::{Grade, Hint, Sure};
use gloo_timers::callback::Timeout;
use yew::prelude::*;

/// The number of changes without success after which there is a hint.
const TRIES: u8 = 3;
/// How long a text must stay the same to count as a try, in milliseconds.
const LASTS: u32 = 1_000;

/// The goals, and the timeline to change.
///
/// What is said stands above the timeline, where the reader looks. So everything that may be said has its room from
/// the start, and the timeline stays where it is while the reader drags something in it.
#[component]
pub fn Change(props: &QuestionProps) -> Html {
    let (item, lang) = (props.item(), props.data.lang);
    // The last valid text.
    let text = use_state_eq(|| item.timeline.clone());
    let tries = use_state_eq(|| 0_u8);
    let solution = use_state_eq(|| None::<Given>);
    let is_lost = use_state_eq(|| false);
    let is_recorded = use_mut_ref(|| {
        !props.data.still && !props.data.review && storage::load(&props.kept_as()).is_some()
    });
    let onchange = {
        let text = text.setter();
        use_callback((), move |new: String, ()| text.set(new))
    };
    let grade = item.grade(&text, lang);
    let is_right = grade.is_right();
    let is_try = !is_right && *text != item.timeline;
    {
        let tries = tries.clone();
        use_effect_with((*text).clone(), move |_| {
            let next = (*tries + 1).min(TRIES);
            let timer = is_try.then(|| Timeout::new(LASTS, move || tries.set(next)));
            move || drop(timer)
        });
    }
    // Records only the first success, or that the reader gave up before it.
    let record = {
        let (props, text, is_lost) = (props.clone(), text.clone(), is_lost.setter());
        Callback::from(move |(is_right, sure)| {
            if !is_recorded.replace(true) {
                let lost = !review::answered(props.item(), is_right, sure);
                let mut answer =
                    Answer { given: (*text).clone(), checked: true, lost, ..Answer::default() };
                if !props.data.review {
                    answer.save(&props.kept_as());
                }
                is_lost.set(answer.lost);
                announce(&props, is_right, None);
            }
        })
    };
    let needs_hint = *tries == TRIES;
    {
        let record = record.clone();
        // After a hint, it's no more than a right guess.
        let sure = if needs_hint { Sure::Guess } else { Sure::Rather };
        use_effect_with(is_right, move |is_right| {
            if *is_right {
                record.emit((true, sure));
            }
        });
    }
    let solve = {
        let (solution, text) = (solution.clone(), item.solution.clone());
        Callback::from(move |_: MouseEvent| {
            record.emit((false, Sure::Rather));
            solution.set(Some(Given::after(solution.as_ref(), text.clone())));
        })
    };

    let said = match is_right {
        false => Word::NotYet,
        true if solution.is_some() && *text == item.solution => Word::Solution,
        true => Word::Right,
    };
    let is_kept = grade.not_kept.is_empty();
    let smallest = if grade.is_smallest { Word::Smallest } else { Word::Smaller };
    let anew = || Opened { text: item.timeline.clone(), pinned: None, at: None };
    let timeline = TimelineProps {
        lang,
        lesson: props.data.lesson.clone(),
        name: item.id.clone(),
        text: item.timeline.clone(),
        opened: props.data.review.then(anew),
        given: (*solution).clone(),
        onchange: Some(onchange),
        syntax: None,
        still: props.data.still,
    };
    translatable(html! {
        <div class="fl-change">
            <p class="fl-so-far" role="status"><strong>{ props.say(said) }</strong></p>
            <div class="fl-room">
                <div class={classes!("fl-task", away(is_right))}>
                    { goals(&grade) }
                    <div class="fl-room">
                        <div class={away(!is_kept || needs_hint)}>{ keep(props, Word::Keep, &item.keep) }</div>
                        <div class={away(is_kept)}>{ keep(props, Word::NotKept, &grade.not_kept) }</div>
                        <div class={away(!is_kept || !needs_hint)}>{ hint(props, is_right, solve) }</div>
                    </div>
                </div>
                <div class={classes!("fl-feedback", "fl-right", away(!is_right))} data-right={is_right.then_some("true")}>
                    <p>{ props.say(smallest) }{ " " }{ &item.smallest }</p>
                    <p>{ &item.explain }</p>
                </div>
            </div>
            <TimelineIsland ..timeline />
            { note(if *is_lost { words(lang).not_saved } else { "" }) }
        </div>
    })
}

/// Hides a part and keeps its room.
fn away(is_away: bool) -> Option<&'static str> {
    is_away.then_some("fl-away")
}

/// What the run has to show, and whether it does.
pub fn goals(grade: &Grade) -> Html {
    let goals = grade.goals.iter().enumerate().map(|(place, goal)| {
        let class = if goal.is_met { "fl-met" } else { "fl-unmet" };
        html! { <li key={place} {class}>{ &goal.text }</li> }
    });
    html! { <ul class="fl-goals">{ each(goals) }</ul> }
}

/// Lines that must stay, or that must be put back.
fn keep(props: &QuestionProps, label: Word, lines: &[String]) -> Html {
    let lines = lines.iter().enumerate().map(|(place, line)| {
        html! { <li key={place}><code translate="no">{ line }</code></li> }
    });
    html! { <div class="fl-keep"><p>{ props.say(label) }</p><ul>{ each(lines) }</ul></div> }
}

/// Where the solution differs, and a button that opens it.
fn hint(props: &QuestionProps, is_right: bool, solve: Callback<MouseEvent>) -> Html {
    let Hint { line, part } = props.item().hint();
    let label = if part.is_empty() { Word::HintNew } else { Word::Hint };
    let (before, after) = line.split_once(&part).unwrap_or((&line, ""));
    html! {
        <p class="fl-keep">
            { props.say(label) }{ " " }
            <code translate="no">{ before }<mark>{ &part }</mark>{ after }</code>{ " " }
            <button type="button" disabled={is_right} onclick={solve}>{ props.say(Word::Solve) }</button>
        </p>
    }
}
