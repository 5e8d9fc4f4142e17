//! Renders islands as static HTML when the site is built.

use crate::{
    ChallengeData, ChallengeIsland, ChallengeProps, CheckSqlData, CheckSqlIsland, CheckSqlProps,
    ConnectionsData, ConnectionsIsland, ConnectionsProps, FigureIsland, FigureProps, InterviewData,
    InterviewIsland, InterviewProps, LabIsland, LabProps, LevelData, LevelIsland, LevelProps,
    QuizData, QuizIsland, QuizProps,
};
use fencelab::wording::Lang;
use fencelab_lesson::sql::challenge::ChallengeView;
use std::rc::Rc;
use yew::LocalServerRenderer;

/// The static HTML of a figure, without controls.
pub async fn still_figure(props: FigureProps) -> String {
    let props = FigureProps { still: true, ..props };
    LocalServerRenderer::<FigureIsland>::with_props(props).hydratable(false).render().await
}

/// The static HTML of a figure of connections: the order that its steps tell.
pub async fn still_connections(data: ConnectionsData) -> String {
    let props = ConnectionsProps { data: Rc::new(ConnectionsData { still: true, ..data }) };
    LocalServerRenderer::<ConnectionsIsland>::with_props(props).hydratable(false).render().await
}

/// The static HTML of the lab: readable and complete, without working controls.
pub async fn still_lab(props: LabProps) -> String {
    let props = LabProps { still: true, ..props };
    LocalServerRenderer::<LabIsland>::with_props(props).hydratable(false).render().await
}

/// The static HTML of a quiz: questions and answers, without controls.
pub async fn still_quiz(data: QuizData) -> String {
    let props = QuizProps { data: Rc::new(QuizData { still: true, ..data }) };
    LocalServerRenderer::<QuizIsland>::with_props(props).hydratable(false).render().await
}

/// The static HTML of a level: its review, without working controls.
pub async fn still_level(data: LevelData) -> String {
    let props = LevelProps { data: Rc::new(LevelData { still: true, ..data }) };
    LocalServerRenderer::<LevelIsland>::with_props(props).hydratable(false).render().await
}

/// The static HTML of a challenge: its tables and its script, without working controls.
pub async fn still_challenge(challenge: ChallengeView, lang: Lang) -> String {
    let props = ChallengeProps { data: Rc::new(ChallengeData::still(challenge, lang)) };
    LocalServerRenderer::<ChallengeIsland>::with_props(props).hydratable(false).render().await
}

/// The static HTML of "Check my SQL": its first sample, without working controls.
pub async fn still_check_sql(data: CheckSqlData) -> String {
    let props = CheckSqlProps { data: Rc::new(data) };
    LocalServerRenderer::<CheckSqlIsland>::with_props(props).hydratable(false).render().await
}

/// The static HTML of the interview: its question and, folded, its answers.
pub async fn still_interview(data: InterviewData) -> String {
    let props = InterviewProps { data: Rc::new(InterviewData { still: true, ..data }) };
    LocalServerRenderer::<InterviewIsland>::with_props(props).hydratable(false).render().await
}
