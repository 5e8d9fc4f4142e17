//! Repairs for common habits, one habit per file. Start at [`run_repairs`].

mod fix;
mod mermaid;
mod names;
mod nodes;
mod phrases;
mod remarks;
mod schedule;
mod stages;
mod times_of_day;
mod token_words;
mod tokens;
mod typed;
mod watchdog;

pub(crate) use stages::{repairs_in_program, run_repairs};
