//! The lab, and the figures and quizzes of a lesson page, drawn with Yew.
//!
//! Components draw a [`fencelab::Run`]; they compute nothing about it. A page holds islands: elements with
//! static HTML rendered when the site was built. Once they are near the view, a loader mounts them (`mount.rs`).

mod editor;
mod explorer;
mod islands;
#[cfg(feature = "csr")]
mod mount;
mod opener;
mod sql;
#[cfg(feature = "ssr")]
mod still;
mod surface;
mod ui;

pub use explorer::{ExplorerData, ExplorerIsland, ExplorerIslandProps, Start};
#[cfg(feature = "csr")]
pub use islands::figure::warm_up::warm_up;
pub use islands::{
    challenge::{ChallengeData, ChallengeIsland, ChallengeProps},
    check_sql::{CheckSqlData, CheckSqlIsland, CheckSqlProps},
    connections::{ConnectionsData, ConnectionsIsland, ConnectionsProps},
    figure::{FigureIsland, FigureProps},
    interview::{InterviewData, InterviewIsland, InterviewProps},
    lab::{EditedFigure, FigureState, Given, LabIsland, LabProps, Opened, cases, model},
    level::{LevelData, LevelIsland, LevelProps},
    quiz::{QuizData, QuizIsland, QuizProps, QuizPurpose, ReviewData, SelfTestData, question_svg},
};
#[cfg(feature = "csr")]
pub use mount::*;
pub use opener::{LabPage, ShelfEntry, ShelfSection};
#[cfg(feature = "ssr")]
pub use still::{
    still_challenge, still_check_sql, still_connections, still_figure, still_interview, still_lab,
    still_level, still_quiz,
};
pub use ui::{onward::Onward, step_list::CaseStep, words};
#[cfg(feature = "ssr")]
pub use yew::Html;
