//! Runs the proofs of claims and fixes that are timelines or programs. A block and `lesson.toml` both use this, and the
//! generator adds SQL.

mod picture;
pub mod promise;
mod trial;
pub mod turns;

pub use picture::{picture_of_claim, picture_of_fix};
pub use trial::{Remark, Spot, Trial, Tried};
