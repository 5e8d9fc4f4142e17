//! Chooses the picture that follows an answer.

use super::{host::Timeline, props::QuestionProps};
use fencelab::sim::EventId;
use fencelab_lesson::{
    goes_wrong,
    question::{Answer, Claim, Fix, Kind},
};
use yew::prelude::*;

/// The picture of an answer.
pub struct Picture<'a> {
    pub source: Source<'a>,
    /// A reader's edits are stored under this name.
    name: String,
}

/// Where a picture comes from.
#[derive(Clone, Copy, PartialEq)]
pub enum Source<'a> {
    /// The name of one of the page's figures.
    Figure(&'a str),
    /// The text of a timeline.
    Timeline(&'a str),
    /// The same for an order of a proof.
    Proof(&'a str),
}

impl<'a> Source<'a> {
    /// The claim's own picture.
    pub fn of_claim(claim: &'a Claim<String>) -> Option<Self> {
        claim.figure.as_deref().map(Self::Figure).or(claim.picture.as_deref().map(Self::Proof))
    }

    pub fn of_fix(fix: &'a Fix<String>) -> Option<Self> {
        fix.figure.as_deref().map(Self::Figure).or(fix.picture.as_deref().map(Self::Proof))
    }

    /// A reader's edits are stored under `name`. A `promise` that isn't empty is the headline.
    pub fn view(self, props: &QuestionProps, name: &str, promise: &str) -> Option<Html> {
        match self {
            Self::Figure(figure) => props.quiz.host.figure(figure, name, promise),
            Self::Timeline(text) => Some(timeline(props, name, text, None)),
            Self::Proof(timeline) => Some(
                props
                    .quiz
                    .host
                    .timeline(Timeline { promise, ..Timeline::new(name, timeline, &[]) }),
            ),
        }
    }
}

impl<'a> Picture<'a> {
    /// The one that's closest to the answer: its own, its belief's, or the question's.
    pub fn of(props: &'a QuestionProps, answer: &Answer) -> Option<Self> {
        let question = props.question();
        let choice = question.chosen(answer).or_else(|| question.right_choices().pop())?;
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
            Kind::Claim(claim) => match claim.picture.as_deref().map(Source::Proof) {
                // For needless caution, a belief's figure says more than code that holds.
                Some(of_proof) if claim.is_true() => of_belief().or(Some(of_proof)),
                Some(of_proof) => Some(of_proof),
                None => of_belief().or_else(|| figure(&claim.figure)),
            },
            Kind::Change(_) | Kind::Order(_) => None,
        })?;
        let name = if question.is_right(choice) {
            props.picture_name()
        } else {
            format!("{}-{}", question.id, choice.id)
        };
        Some(Self { source, name })
    }

    /// Whether something goes wrong in it. A right claim's own figure may have a risk that the claim isn't about.
    pub fn fails(&self, props: &QuestionProps) -> bool {
        if let Kind::Claim(claim) = &props.question().kind
            && claim.is_true()
            && Source::of_claim(claim) == Some(self.source)
        {
            return false;
        }
        match self.source {
            Source::Figure(figure) => props.quiz.host.fails(figure) == Some(true),
            Source::Timeline(text) => goes_wrong(text),
            Source::Proof(_) => true,
        }
    }

    pub fn view(&self, props: &QuestionProps) -> Option<Html> {
        self.source.view(props, &self.name, "")
    }
}

pub fn timeline(props: &QuestionProps, name: &str, text: &str, deciding: Option<EventId>) -> Html {
    let names = props.question().names();
    props.quiz.host.timeline(Timeline { deciding, ..Timeline::new(name, text, names) })
}
