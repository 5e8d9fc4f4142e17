//! Chooses the picture that follows an answer.

use super::{host::Timeline, props::QuestionProps};
use fencelab::sim::EventId;
use fencelab_lesson::{
    goes_wrong,
    question::{Answer, Kind},
};
use yew::prelude::*;

/// The picture of an answer.
pub struct Picture<'a> {
    source: Source<'a>,
    /// A reader's edits are stored under this name.
    name: String,
}

#[derive(Clone, Copy, PartialEq)]
enum Source<'a> {
    /// The name of one of the page's figures.
    Figure(&'a str),
    /// The text of a timeline.
    Timeline(&'a str),
}

impl<'a> Picture<'a> {
    /// The one that's closest to the answer: its own, its belief's, or the question's.
    pub fn of(props: &'a QuestionProps, answer: &Answer) -> Option<Self> {
        let question = props.question();
        let choice = question.chosen(answer).or_else(|| question.right_choice())?;
        let figure = |name: &'a Option<String>| {
            let name = name.as_ref()?;
            props.quiz.host.fails(name).map(|_| Source::Figure(name))
        };
        let timeline = |text: &'a Option<String>| text.as_deref().map(Source::Timeline);
        let of_belief = || figure(&props.belief_of(choice)?.figure);

        let source = figure(&choice.figure).or_else(|| match &question.kind {
            Kind::Choose(choose) => timeline(&choose.option(choice)?.refute)
                .or_else(of_belief)
                .or_else(|| timeline(&choose.timeline)),
            Kind::Claim(claim) => of_belief().or_else(|| figure(&claim.figure)),
            Kind::Change(_) | Kind::Order(_) => None,
        })?;
        let name = if question.is_right(choice) {
            props.picture_name()
        } else {
            format!("{}-{}", question.id, choice.id)
        };
        Some(Self { source, name })
    }

    /// Whether it's the figure with this name.
    pub fn is_figure(&self, name: &str) -> bool {
        self.source == Source::Figure(name)
    }

    /// Whether something goes wrong in it. A right claim's own figure may have a risk that the claim isn't about.
    pub fn fails(&self, props: &QuestionProps) -> bool {
        if let Kind::Claim(claim) = &props.question().kind
            && claim.is_true()
            && claim.figure.as_ref().is_some_and(|figure| self.is_figure(figure))
        {
            return false;
        }
        match self.source {
            Source::Figure(figure) => props.quiz.host.fails(figure) == Some(true),
            Source::Timeline(text) => goes_wrong(text),
        }
    }

    pub fn view(&self, props: &QuestionProps) -> Option<Html> {
        match self.source {
            Source::Figure(figure) => props.quiz.host.figure(figure, &self.name, ""),
            Source::Timeline(text) => Some(timeline(props, &self.name, text, None)),
        }
    }
}

pub fn timeline(props: &QuestionProps, name: &str, text: &str, deciding: Option<EventId>) -> Html {
    let names = props.question().names();
    props.quiz.host.timeline(Timeline { name, text, names, deciding, opens_editor: false })
}
