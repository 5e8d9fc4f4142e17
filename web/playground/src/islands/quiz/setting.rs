//! What a question with choices is about: its facts in words, its picture and, folded, its text.

use super::{
    answer::Answer,
    picture::{GuessPicture, QuestionPicture},
    question_props::QuestionProps,
    words::Word,
};
use crate::ui::{list::each, spans::with_code};
use fencelab_lesson::{ChoiceView, ItemView, Kind};
use std::rc::Rc;
use yew::prelude::*;

/// The facts and the picture. Where each choice has its own timeline, the facts that they share.
/// After the answer, the picture stays only for paper.
pub fn view(props: &QuestionProps, answer: &Answer) -> Html {
    let (item, lang) = (props.item(), props.data.lang);
    let picture = match item.kind {
        Kind::Schedule => of_choices(props, answer),
        Kind::Predict => {
            html! { <GuessPicture asked={Rc::new(QuestionPicture::of(item))} axis={props.data.axis} {lang} /> }
        }
        _ => QuestionPicture::of(item).view(lang),
    };
    let texts = item
        .timelines()
        .map(|text| html! { <pre class="fl-its-text" translate="no">{ untold(text) }</pre> });
    html! {
        <>
            { sentences(&item.setting) }
            { picture }
            <details class="fl-as-text"><summary>{ props.say(Word::AsText) }</summary>{ each(texts) }</details>
        </>
    }
}

/// Where each choice is a timeline, one picture follows the reader's choice. The others lie unseen in its place, so that
/// nothing moves; on paper and without scripts, they're all seen.
fn of_choices(props: &QuestionProps, answer: &Answer) -> Html {
    let ItemView { choices, names, .. } = props.item();
    let chosen = choices.iter().position(|choice| choice.id == answer.given);
    let pictures = choices.iter().enumerate().filter_map(|(place, choice)| {
        let picture = QuestionPicture::new(choice.timeline.as_ref()?, names, &choice.claim, true);
        let is_shown = Some(place) == chosen;
        Some(html! {
            <div class={is_shown.then_some("fl-on")}>
                <p class="fl-given">
                    <b>{ with_code(&choice.text) }</b>
                </p>
                { picture.view(props.data.lang) }
            </div>
        })
    });
    html! {
        <div class="fl-pictures">
            <p class={classes!("fl-hint-to-pick", chosen.is_none().then_some("fl-on"))}>{ props.say(Word::PickToSee) }</p>
            { each(pictures) }
        </div>
    }
}

/// The facts in which a choice's timeline differs from the others.
pub fn of_choice(choice: &ChoiceView) -> Option<Html> {
    choice.timeline.as_ref().map(|_| sentences(&choice.setting))
}

fn sentences(setting: &str) -> Html {
    html! { <span class="fl-given">{ setting }</span> }
}

/// A timeline without what tells how it ends: comments and expectations.
fn untold(text: &str) -> String {
    let text = fencelab::timeline::parse(text).plain_text();
    let lines = text.lines().filter(|line| !line.trim_start().starts_with("expect ")).map(|line| {
        let mut is_quoted = false;
        let end = line.char_indices().find(|(at, sign)| {
            is_quoted ^= *sign == '"';
            !is_quoted && (*sign == '#' || line[*at..].starts_with("->"))
        });
        line[..end.map_or(line.len(), |(at, _)| at)].trim_end()
    });
    lines.collect::<Vec<_>>().join("\n").trim().to_owned()
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_text_does_not_say_how_it_ends() {
        let text = "# A loses\nA write \"#1 -> 2\" -> rejected\nB acquire # late\nexpect S empty\n";
        assert_eq!(super::untold(text), "A write \"#1 -> 2\"\nB acquire");
        assert_eq!(super::untold("B Acquires → granted\nExpect L free // late"), "B acquire");
    }
}
