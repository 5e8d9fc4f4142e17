//! All user-facing text of the core, in Chinese and English.
//!
//! The two wordings of a sentence are written side by side, so that neither can be forgotten.
//! Chinese text has no spaces between Chinese and Latin letters: pages add them with CSS.

mod event;
mod expectation;
mod explored;
pub(crate) mod fault_kinds;
mod headline;
mod judgement;
pub mod limit;
mod options;
mod outage;
mod remedy;
pub mod report;
mod state;
mod suggestion;

pub use crate::lang::Lang;
pub(crate) use crate::lang::{pick, say};
pub use event::{event, event_without_tokens, time};
pub use expectation::{expectation, expected};
pub use explored::{assumptions, explored, faults, fix, from_read, near, unfit, unsupported};
pub use headline::{headline, headline_in_short, met_goal};
pub use judgement::{judged, outcome, outcome_in_short, property, verdict};
pub use options::{option, way};
pub use remedy::remedy;
pub use state::{client_state, lock_state, place, policy, row_state};
pub use suggestion::suggestion;
