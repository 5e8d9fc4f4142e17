//! The course's quiz on somebody else's page.

use fencelab::wording::Lang;
use fencelab_diagram::{controls::Setup, layout::FigureAxis};
use fencelab_lesson::{
    question::{Answer, Credits, Kind, Question},
    review::BeliefView,
};
use fencelab_playground::{
    FigureIsland, FigureProps, credits_on,
    quiz::{Graded, Host, QuestionList, QuizContext, Timeline, announce_from},
};
use fencelab_quiz::course_beliefs;
use serde::Deserialize;
use std::collections::BTreeMap;
use web_sys::Element;
use yew::prelude::*;

#[derive(PartialEq, Properties, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct BlockQuizProps {
    is_chinese: bool,
    /// With their options in the reader's order.
    questions: Vec<Question<String>>,
    /// From the state that the page has restored.
    answers: Vec<EarlierAnswer>,
    /// The script puts the attempt's credits on this element.
    #[serde(with = "serde_wasm_bindgen::preserve")]
    page: Element,
}

#[derive(Clone, PartialEq, Deserialize)]
struct EarlierAnswer {
    question: String,
    /// The ids of those that were picked. "I don't know" has none.
    options: Vec<String>,
    /// For an exercise, the text that solved it.
    text: Option<String>,
}

#[component]
pub fn BlockQuiz(BlockQuizProps { is_chinese, questions, answers, page }: &BlockQuizProps) -> Html {
    let root = use_node_ref();
    let lang = if *is_chinese { Lang::Zh } else { Lang::En };
    let quiz = use_memo((), |()| {
        let beliefs = course_beliefs(questions, lang);
        QuizContext {
            lang,
            // Its shadow root keeps it apart from other quizzes.
            name: "quiz".to_owned(),
            questions: questions.clone(),
            // It doesn't know which level of heading would fit the page.
            heading: "p",
            shows_text: false,
            is_still: false,
            host: Box::new(AnyPage {
                lang,
                root: root.clone(),
                beliefs,
                answers: answers.clone(),
                page: page.clone(),
            }),
        }
    });
    html! { <div ref={root}><QuestionList {quiz} /></div> }
}

/// The element's script keeps the answers, and hears of each as an event.
struct AnyPage {
    lang: Lang,
    root: NodeRef,
    beliefs: BTreeMap<String, BeliefView>,
    answers: Vec<EarlierAnswer>,
    page: Element,
}

/// The picture of an answer has no buttons for rules.
fn figure_setup() -> Setup {
    Setup { is_standalone: true, accepts: Some(Vec::new()), ..Setup::default() }
}

impl Host for AnyPage {
    fn timeline(&self, timeline: Timeline<'_>) -> Html {
        let setup = timeline.applied_to(figure_setup());
        let figure = FigureProps::new("", timeline.name, timeline.text, setup, self.lang);
        let props = FigureProps { deciding: timeline.deciding, ..figure };
        html! { <div key={timeline.name}><FigureIsland ..props /></div> }
    }

    fn axis(&self, text: &str, _names: &[(String, String)]) -> FigureAxis {
        FigureAxis::of_text(text, figure_setup())
    }

    fn belief(&self, id: &str) -> Option<&BeliefView> {
        self.beliefs.get(id)
    }

    fn stored_answer(&self, question: &Question<String>) -> Option<Answer> {
        let earlier = self.answers.iter().find(|answer| answer.question == question.id)?;
        let Kind::Change(change) = &question.kind else {
            return Some(question.answer_with(&earlier.options));
        };
        // The start stands for an exercise that was given up.
        Some(Answer::Changed(earlier.text.as_ref().unwrap_or(&change.timeline).clone()))
    }

    fn credits(&self, _questions: &[Question<String>]) -> Credits {
        credits_on(&self.page).unwrap_or_default()
    }

    fn report(&self, question: &Question<String>, graded: &Graded) -> bool {
        announce_from(&self.root, question, graded);
        true
    }
}
