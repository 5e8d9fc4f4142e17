//! Asks how sure you are of an answer.

use super::{answer::Answer, question::QuestionProps, words::Word};
use crate::ui::list::each;
use yew::prelude::*;

/// The three levels of confidence. They can be chosen once there is an answer.
pub fn view(props: &QuestionProps, answer: &Answer, set: &Callback<Answer>) -> Html {
    let levels = Word::SURE.into_iter().enumerate().map(|(place, label)| {
        let (set, now) = (set.clone(), Answer { sure: Some(place), ..answer.clone() });
        let onchange = Callback::from(move |_: Event| set.emit(now.clone()));
        let picked = answer.sure == Some(place);
        html! {
            <label key={place} class={classes!("fl-choice", picked.then_some("fl-on"))}>
                <input type="radio" name={format!("{}-{}-sure", props.data.lesson, props.item().id)}
                    checked={picked} {onchange} />
                <span>{ props.say(label) }</span>
            </label>
        }
    });
    html! {
        <fieldset class="fl-sure" disabled={answer.checked || !answer.is_whole(props.item())}>
            <legend>{ props.say(Word::HowSure) }</legend>
            { each(levels) }
        </fieldset>
    }
}
