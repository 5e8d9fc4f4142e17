//! The lab, and the figures and quizzes of a lesson page, drawn with Yew.
//!
//! Components draw a [`fencelab::Run`]; they compute nothing about it. A page holds islands: elements with
//! static HTML rendered when the site was built. Once they are near the view, a loader mounts them (`mount.rs`).

mod challenge;
mod check_sql;
mod connections;
mod draw;
mod editor;
mod explorer;
mod figure;
mod interview;
mod lab;
mod level;
#[cfg(feature = "csr")]
mod mount;
mod opener;
mod quiz;
mod sql;
#[cfg(feature = "ssr")]
mod still;
mod ui;

pub use challenge::{ChallengeData, ChallengeIsland, ChallengeProps};
pub use check_sql::{CheckSqlData, CheckSqlIsland, CheckSqlProps};
pub use connections::{ConnectionsData, ConnectionsIsland, ConnectionsProps};
#[cfg(feature = "ssr")]
pub use draw::picture::HandleId;
pub use draw::{diagram, drawing::svg, figure_axis::FigureAxis, layout, picture};
pub use explorer::{ExplorerData, ExplorerIsland, ExplorerIslandProps, Start};
#[cfg(feature = "ssr")]
pub use figure::sweep::{has_changed_control, slider_matters, sweep};
#[cfg(feature = "csr")]
pub use figure::warm_up::warm_up;
pub use figure::{
    FigureIsland, FigureProps, Fix, NOTHING, Setup,
    element::{Mistake, element_setup, element_warnings},
    figure_axis,
    options::{FigureOptions, missing_name},
    planned,
    poster::Poster,
};
pub use interview::{InterviewData, InterviewIsland, InterviewProps};
pub use lab::{EditedFigure, FigureState, Given, LabIsland, LabProps, Opened, cases, model};
pub use level::{LevelData, LevelIsland, LevelProps};
#[cfg(feature = "csr")]
pub use mount::*;
pub use opener::{LabPage, ShelfEntry, ShelfSection};
pub use quiz::{
    QuizData, QuizIsland, QuizProps, QuizPurpose, ReviewData, SelfTestData, question_svg,
};
#[cfg(feature = "ssr")]
pub use still::{
    still_challenge, still_check_sql, still_connections, still_figure, still_interview, still_lab,
    still_level, still_quiz,
};
pub use ui::{onward::Onward, step_list::CaseStep, words};
#[cfg(feature = "ssr")]
pub use yew::Html;
