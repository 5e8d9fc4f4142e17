//! What follows a chosen answer, in a question, a guess or the review: its belief, one picture, and one link.

use super::{
    answer::Answer,
    choose::{self, key},
    data::QuizData,
    picture::QuestionPicture,
    question_props::QuestionProps,
    shown,
    words::Word,
};
use crate::ui::spans::with_code;
use fencelab_lesson::{
    ChoiceView, Kind,
    review::{BeliefView, Section},
};
use yew::prelude::*;

/// Why the answer is right or wrong. A guess is explained only after its picture.
pub fn reason(props: &QuestionProps, answer: &Answer) -> Html {
    let item = props.item();
    let is_right = answer.is_right(item);
    let is_prediction = item.kind == Kind::Predict;
    let content = match answer.chosen(item) {
        None if is_prediction => Html::default(),
        None => solution(props),
        Some(choice) => {
            let belief = stated_belief(props, choice);
            let reason = match belief {
                Some(belief) if choice.feedback.is_empty() => &belief.answer,
                _ => &choice.feedback,
            };
            html! {
                <>
                    // The option shows this mark, but only this part is read out when it changes.
                    <p class="fl-said">{ choose::mark(props, choice) }</p>
                    if let Some(BeliefView { belief, .. }) = belief {
                        <p class="fl-named-belief">
                            { props.say(Word::PointsTo) }<strong>{ with_code(&format!("“{belief}”")) }</strong>
                        </p>
                    }
                    { paragraph(reason) }
                    if is_right && !is_prediction { { paragraph(&item.explain) } }
                </>
            }
        }
    };
    html! { <div class="fl-feedback" data-right={(!is_prediction).then(|| is_right.to_string())}>{ content }</div> }
}

/// The right answer, and why.
pub fn solution(props: &QuestionProps) -> Html {
    let item = props.item();
    html! {
        <div class="fl-solution">
            if let Some(key) = key(props) {
                <p>{ props.say(Word::ComesOut) }{ "“" }{ choose::text(props, key) }{ "”" }</p>
            }
            { paragraph(&item.explain) }
        </div>
    }
}

pub fn picture_and_link(props: &QuestionProps, answer: &Answer) -> Html {
    html! {
        <>
            <div class="fl-alive">{ picture(props, answer) }</div>
            <div class="fl-after-picture">
                if props.item.kind == Kind::Predict {
                    <div data-right={answer.is_right(props.item()).to_string()}>{ solution(props) }</div>
                }
                { link(props, answer) }
            </div>
        </>
    }
}

pub fn paragraph(text: &str) -> Option<Html> {
    (!text.is_empty()).then(|| html! { <p>{ with_code(text) }</p> })
}

fn stated_belief<'a>(props: &'a QuestionProps, choice: &ChoiceView) -> Option<&'a BeliefView> {
    props.data.beliefs.get(choice.belief.as_ref()?)
}

/// The picture that's closest to the answer: its own, its belief's, or the question's.
pub fn picture(props: &QuestionProps, answer: &Answer) -> Option<Html> {
    let item = props.item();
    if item.kind == Kind::Predict {
        let deciding = (!answer.is_stored).then(|| QuestionPicture::of(item).deciding);
        return Some(shown::timeline(props, &item.id, &item.timeline, deciding));
    }

    let choice = answer.chosen(item).or_else(|| key(props))?;
    // A reader's edits are stored under this name.
    let name = if item.is_right(choice) {
        shown::picture_name(item)
    } else {
        format!("{}-{}", item.id, choice.id)
    };
    let figure = |figure: &Option<String>| {
        Some(shown::figure(&props.data, &name, props.data.figures.get(figure.as_ref()?)?))
    };
    let timeline =
        |text: &String| (!text.is_empty()).then(|| shown::timeline(props, &name, text, None));

    figure(&choice.figure)
        .or_else(|| timeline(choice.refute.as_ref()?))
        .or_else(|| figure(&stated_belief(props, choice)?.figure))
        .or_else(|| figure(&item.claim.as_ref()?.figure))
        .or_else(|| timeline(&item.timeline))
}

/// Leads to the section about the answer's belief, or else about the question's topic.
pub fn link(props: &QuestionProps, answer: &Answer) -> Option<Html> {
    let stated = answer.chosen(props.item()).and_then(|choice| stated_belief(props, choice));
    let belief = stated.or_else(|| props.data.beliefs.get(&props.item.misconception))?;
    read_why(&props.data, belief.section.as_ref()?)
}

pub fn read_why(data: &QuizData, section: &Section) -> Option<Html> {
    let href = data.address(&section.address)?;
    Some(
        html! { <p class="fl-read-why">{ Word::ReadWhy.in_lang(data.lang) }<a {href}>{ with_code(&section.title) }</a></p> },
    )
}
