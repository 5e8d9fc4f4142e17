//! The answers to choose from. Once one is checked, it says whether it's right, and the style sheet hides the others.

use super::{answer::Answer, claim::says_id, question_props::QuestionProps, setting, words::Word};
use crate::ui::{list::each, spans::with_code};
use fencelab_lesson::ChoiceView;
use yew::prelude::*;

/// The answers.
pub fn choices(props: &QuestionProps, answer: &Answer, set: &Callback<Answer>) -> Html {
    let stem = props.stem_id();
    let label = if props.item.claim.is_some() { says_id(&stem) } else { stem };
    // A self-test is the first thing on its page, so the page's script keeps a tap from before it's awake.
    let is_asleep = props.data.still && !props.data.is_self_test();
    html! {
        <fieldset class="fl-choices" aria-labelledby={label} disabled={is_asleep || answer.checked}>
            { each(props.item().choices.iter().map(|it| choice(props, answer, it, set))) }
        </fieldset>
    }
}

fn choice(
    props: &QuestionProps,
    answer: &Answer,
    choice: &ChoiceView,
    set: &Callback<Answer>,
) -> Html {
    let picked = answer.given == choice.id;
    let (set, now) = (set.clone(), Answer { given: choice.id.clone(), ..answer.clone() });
    let onchange = Callback::from(move |_: Event| set.emit(now.clone()));
    html! {
        <label key={choice.id.clone()} class={classes!("fl-choice", picked.then_some("fl-on"))}>
            <input type="radio" name={format!("{}-{}", props.data.lesson, props.item().id)}
                value={choice.id.clone()} checked={picked} {onchange} />
            <span class="fl-mark-of-choice">
                if picked && answer.checked { <strong>{ mark(props, choice) }</strong>{ props.say(Word::YouSaid) } }
            </span>
            <span class="fl-choice-text">{ text(props, choice) }</span>
            { each(setting::of_choice(choice).into_iter()) }
        </label>
    }
}

/// An answer's text. In a claim, its yes or no comes first.
pub fn text(props: &QuestionProps, choice: &ChoiceView) -> Html {
    let Some(agrees) = choice.agrees else { return with_code(&choice.text) };
    html! { <><b>{ props.say(if agrees { Word::Yes } else { Word::No }) }</b>{ with_code(&choice.text) }</> }
}

/// "Right" or "not quite".
pub fn mark(props: &QuestionProps, choice: &ChoiceView) -> &'static str {
    if props.item.is_right(choice) {
        return props.say(Word::Right);
    }
    let has_right_verdict =
        choice.agrees.is_some() && key(props).is_some_and(|key| key.agrees == choice.agrees);
    props.say(if has_right_verdict { Word::WrongReason } else { Word::Wrong })
}

/// The right answer.
pub fn key(props: &QuestionProps) -> Option<&ChoiceView> {
    props.item.choices.iter().find(|choice| props.item.is_right(choice))
}
