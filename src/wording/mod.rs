//! All user-facing text of the core, in Chinese and English.
//!
//! The two wordings of a sentence are written side by side, so that neither can be forgotten.
//! Chinese text has no spaces between Chinese and Latin letters: pages add them with CSS.

mod caveat;
mod event;
mod expectation;
mod explored;
pub(crate) mod fault_kinds;
mod headline;
mod judgement;
#[doc(hidden)]
pub mod limit;
mod options;
mod outage;
mod outcome;
mod remedy;
pub mod report;
mod slip;
mod state;

pub use crate::lang::Lang;
pub(crate) use crate::lang::{pick, say};
pub use event::event;
pub(crate) use explored::grouped;
pub use headline::headline;
pub use judgement::judged;
pub use outcome::outcome;
pub(crate) use slip::not_proved_for;

#[doc(hidden)]
pub use {
    event::{event_without_tokens, time},
    expectation::{expectation, expected},
    explored::{from_read, near, unfit},
    headline::{met_goal, missed_goal},
    judgement::{property, verdict},
    options::{option, way},
    outcome::{cut, outcome_in_short},
    remedy::remedy,
    state::{place, policy},
};
