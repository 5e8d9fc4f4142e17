//! Writes lessons as a static site, and checks everything in them that can be executed.
//!
//! It flows one way: `content`, `check`, `render`, `output`. Each stage uses only those before it.

mod check;
mod content;
mod output;
mod problem;
mod render;
#[cfg(test)]
mod tests;

pub use check::{Report, problems, report, run as check};
pub use content::{
    book::Author,
    copy::{LessonCopy, copy_lesson},
    exercise::exercise,
    layout::{is_lesson, is_meant_as_lesson},
    level::{LevelExercise, check_level, course_level_exercise, is_level_file, level_exercise},
};
pub use output::{
    bundle::Bundle,
    catalog::Plan,
    preview::Preview,
    staging::stop_builds,
    write::{build, unpack_course},
};
pub use problem::{Location, Problem};
pub use render::place::Place;
