//! What a question with options is about: its facts in words, its picture and, folded, its text.

mod deciding;
mod picture;

pub use picture::{QuestionPicture, question_svg};

use super::props::QuestionProps;
use crate::ui::{list::each, spans::with_code};
use fencelab::timeline::parse;
use fencelab_lesson::question::{Answer, Choice, Choose, ChooseKind};
use picture::GuessPicture;
use std::rc::Rc;
use yew::prelude::*;

/// The facts and the picture. Where each option has its own timeline, the facts that they share.
/// After the answer, the picture stays only for paper.
pub fn facts(props: &QuestionProps, choose: &Choose<String>, answer: &Answer) -> Option<Html> {
    let lang = props.quiz.lang;
    let picture = match choose.kind {
        _ if choose.hides_picture => return None,
        ChooseKind::Marked => return None,
        ChooseKind::Answer | ChooseKind::Happened => QuestionPicture::of(choose).view(lang),
        ChooseKind::Schedule => pictures_of_options(props, choose, answer),
        ChooseKind::Predict | ChooseKind::ScoredPredict => {
            html! { <GuessPicture question={props.clone()} asked={Rc::new(QuestionPicture::of(choose))} /> }
        }
    };
    let texts = choose
        .timelines()
        .map(|text| html! { <pre class="fl-its-text" translate="no">{ untold(text) }</pre> });
    Some(html! {
        <>
            <span class="fl-given">{ &choose.facts }</span>
            { picture }
            <details class="fl-as-text"><summary>{ props.words().as_text }</summary>{ each(texts) }</details>
        </>
    })
}

/// One picture follows the reader's choice. The others lie unseen in its place, so that nothing moves; on paper and
/// without scripts, they're all seen.
fn pictures_of_options(props: &QuestionProps, choose: &Choose<String>, answer: &Answer) -> Html {
    let chosen = props.question().chosen(answer);
    let pictures = choose.options.iter().map(|option| {
        let text = choose.timeline_of(option);
        let picture = QuestionPicture::new(text, &choose.names, option.key.expects(), true);
        html! {
            <div class={(chosen == Some(&option.choice)).then_some("fl-on")}>
                <p class="fl-given"><b>{ with_code(&option.choice.text) }</b></p>
                { picture.view(props.quiz.lang) }
            </div>
        }
    });
    html! {
        <div class="fl-pictures">
            <p class={classes!("fl-hint-to-pick", chosen.is_none().then_some("fl-on"))}>{ props.words().pick_to_see }</p>
            { each(pictures) }
        </div>
    }
}

/// The facts in which an option's timeline differs from the others.
pub fn facts_of_option(choose: &Choose<String>, choice: &Choice<String>) -> Option<Html> {
    let option = choose.option(choice).filter(|option| option.timeline.is_some())?;
    Some(html! { <span class="fl-given">{ &option.facts }</span> })
}

/// A timeline without what tells how it ends: comments and expectations.
#[must_use]
pub fn untold(text: &str) -> String {
    let text = without_remarks(text);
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

/// The plain text without its title, its notes and its captions, since those may tell what happens.
fn without_remarks(text: &str) -> String {
    let parsed = parse(&parse(text).plain_text());
    let mut rest = String::new();
    let mut is_in_remark = false;
    for piece in &parsed.pieces {
        let word = piece.span.of(parsed.text());
        let begins_remark = ["title", "note", "caption"].contains(&word);
        is_in_remark = parsed.is_about_figure(piece) && (is_in_remark || begins_remark);
        if !is_in_remark {
            rest.push_str(word);
        }
    }
    rest
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_text_does_not_say_how_it_ends() {
        let text = "# A loses\nA write \"#1 -> 2\" -> rejected\nB acquire # late\nexpect S empty\n";
        assert_eq!(super::untold(text), "A write \"#1 -> 2\"\nB acquire");
        assert_eq!(super::untold("B Acquires → granted\nExpect L free // late"), "B acquire");
        let narrated = "A pause 9s  Caption: “A loses” note \"GC\"\nB pause 1s  caption \"B wins\"";
        assert_eq!(super::untold(narrated), "A pause 9s\nB pause 1s");
    }
}
