//! The course's quiz on somebody else's page.

use fencelab::wording::Lang;
use fencelab_diagram::{controls::Setup, layout::FigureAxis};
use fencelab_lesson::{
    question::{Answer, Question},
    review::BeliefView,
};
use fencelab_playground::{
    FigureIsland, FigureProps,
    quiz::{Graded, Host, QuestionList, QuizContext, Timeline, announce_from, first_open},
};
use fencelab_quiz::course_beliefs;
use serde::Deserialize;
use std::collections::BTreeMap;
use yew::prelude::*;

#[derive(PartialEq, Properties, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct BlockQuizProps {
    is_chinese: bool,
    /// With their options in the reader's order.
    questions: Vec<Question<String>>,
    /// From the state that the page has restored.
    answers: Vec<EarlierAnswer>,
}

#[derive(Clone, PartialEq, Deserialize)]
struct EarlierAnswer {
    question: String,
    /// `None` for "I don't know".
    option: Option<String>,
}

#[component]
pub fn BlockQuiz(BlockQuizProps { is_chinese, questions, answers }: &BlockQuizProps) -> Html {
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
            axis: FigureAxis::default(),
            shows_text: false,
            is_still: false,
            host: Box::new(AnyPage { lang, root: root.clone(), beliefs, answers: answers.clone() }),
        }
    });
    let first = first_open(&quiz, |id| answers.iter().any(|answer| answer.question == id));
    html! { <div ref={root}><QuestionList {quiz} {first} /></div> }
}

/// The element's script keeps the answers, and hears of each as an event.
struct AnyPage {
    lang: Lang,
    root: NodeRef,
    beliefs: BTreeMap<String, BeliefView>,
    answers: Vec<EarlierAnswer>,
}

impl Host for AnyPage {
    fn timeline(&self, timeline: Timeline<'_>) -> Html {
        // A card has no buttons for rules.
        let setup = Setup { is_standalone: true, accepts: Some(Vec::new()), ..Setup::default() };
        let props = FigureProps::new(
            "",
            timeline.name,
            timeline.text,
            timeline.applied_to(setup),
            self.lang,
        );
        html! { <div key={timeline.name}><FigureIsland ..props /></div> }
    }

    fn belief(&self, id: &str) -> Option<&BeliefView> {
        self.beliefs.get(id)
    }

    fn stored_answer(&self, question: &Question<String>) -> Option<Answer> {
        let earlier = self.answers.iter().find(|answer| answer.question == question.id)?;
        Some(earlier.option.clone().map_or(Answer::Nothing, Answer::Chosen))
    }

    fn report(&self, question: &Question<String>, graded: &Graded) -> bool {
        announce_from(&self.root, question, graded);
        true
    }
}
