//! What a question with choices is about: its facts in words, its picture and, folded, its text.

use super::{answer::Answer, question::QuestionProps, shown, sketch::Sketch, words::Word};
use crate::ui::list::each;
use fencelab_lesson::{ChoiceView, Kind};
use yew::prelude::*;

/// The facts and the picture. Where each choice has its own timeline, only the facts that they share.
/// With `is_alive`, a figure takes the picture's place.
pub fn view(props: &QuestionProps, answer: &Answer, is_alive: bool) -> Html {
    let (item, lang) = (props.item(), props.data.lang);
    let picture = (item.kind != Kind::Schedule).then(|| {
        let claims: Vec<&str> = item.choices.iter().map(|it| it.claim.as_str()).collect();
        let sketch = Sketch::new(&item.timeline, &claims.join("\n"), false);
        sketch.view(answer.checked && !is_alive, lang)
    });
    let figure = is_alive.then(|| shown::timeline(props, &item.id, &item.timeline));
    let texts = item
        .timelines()
        .map(|text| html! { <pre class="fl-its-text" translate="no">{ untold(text) }</pre> });
    html! {
        <>
            { sentences(&item.setting) }
            { each(picture.into_iter()) }
            <div class="fl-alive">{ each(figure.into_iter()) }</div>
            <details class="fl-as-text"><summary>{ props.say(Word::AsText) }</summary>{ each(texts) }</details>
        </>
    }
}

/// The picture of the timeline that a choice proposes, and the facts in which it differs from the others.
pub fn of_choice(props: &QuestionProps, answer: &Answer, choice: &ChoiceView) -> Option<Html> {
    let (text, lang) = (choice.timeline.as_ref()?, props.data.lang);
    let is_solved = answer.checked && answer.given == choice.id;
    Some(html! {
        <>{ sentences(&choice.setting) }{ Sketch::new(text, &choice.claim, true).view(is_solved, lang) }</>
    })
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
