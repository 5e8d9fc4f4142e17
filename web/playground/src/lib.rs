//! The lab, and the figures and quizzes of a lesson page, drawn with Yew.
//!
//! Components draw a [`fencelab::Run`]; they compute nothing about it. A page holds islands: elements with
//! static HTML rendered when the site was built. Once they are near the view, a loader mounts them (`mount.rs`).

mod board;
mod editor;
mod explorer;
mod figures;
mod islands;
mod machines;
#[cfg(feature = "csr")]
mod mount;
mod opener;
mod sql;
mod surface;
mod ui;

pub use board::MachinesIsland;
pub use explorer::{ExplorerData, ExplorerIsland, Start};
pub use figures::{ConnectionsData, FigureProps, StepRequest};
#[cfg(feature = "csr")]
pub use islands::figure::warm_up::warm_up;
pub use islands::{
    challenge::{ChallengeData, ChallengeIsland},
    check_sql::{CheckSqlData, CheckSqlIsland},
    connections::ConnectionsIsland,
    figure::FigureIsland,
    interview::{InterviewData, InterviewIsland},
    lab::{EditedFigure, Given, LabIsland, LabProps, Opened, cases, model, story_to_edit},
    level::{LevelData, LevelIsland},
    quiz::{self, QuizData, QuizIsland, SelfTestData, question_svg},
};
#[cfg(feature = "csr")]
pub use mount::*;
pub use opener::{LabPage, ShelfEntry, ShelfSection};
pub use ui::{
    credits::credits_on, events::PageEvent, onward::Onward, props::IslandProps, step_list::CaseStep,
};
