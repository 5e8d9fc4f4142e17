//! The timeline editor and the quizzes of a lesson page, drawn with Yew.
//!
//! Components draw a [`fencelab::Run`]; they compute nothing about it. A page holds islands: elements with
//! static HTML rendered when the site was built. Once they are near the view, a loader mounts them (`mount.rs`).

mod action;
mod compare;
mod context;
pub mod diagram;
mod drawing;
mod editor;
#[cfg(feature = "csr")]
mod fields;
mod figure;
mod hooks;
mod inspector;
mod keys_list;
pub mod layout;
mod level;
mod list;
mod markup;
mod menu;
pub mod model;
mod moment;
#[cfg(feature = "csr")]
mod mount;
mod number;
mod options;
pub mod picture;
mod policy;
#[cfg(all(feature = "csr", feature = "workbench"))]
mod props;
mod quiz;
mod room;
mod shape;
mod share;
#[cfg(feature = "ssr")]
mod still;
mod storage;
mod tabs;
mod timeline;
mod toolbar;
mod trace;
mod translatable;
mod verdicts;
pub mod words;

pub use drawing::svg;
#[cfg(feature = "ssr")]
pub use figure::sweep::sweep;
pub use figure::{FigureIsland, FigureProps, Fix, NOTHING, Setup, planned};
pub use level::{LevelData, LevelIsland, LevelProps};
#[cfg(feature = "csr")]
pub use mount::*;
#[cfg(feature = "ssr")]
pub use picture::HandleId;
#[cfg(feature = "ssr")]
pub use quiz::quiz_words;
pub use quiz::{QuizData, QuizIsland, QuizProps};
pub use share::{Given, Opened};
#[cfg(feature = "ssr")]
pub use still::{still_figure, still_level, still_quiz, still_timeline};
pub use timeline::{TimelineIsland, TimelineProps};
