//! Finds the parts of each question in a block's Markdown. Nothing is run here.

mod attributes;
mod expectations;
mod options;
mod passages;
mod proofs;
mod question;
mod verdict;

pub use options::DraftOption;
pub use passages::{Texts, plain};
pub use proofs::{DraftFix, DraftProof};
pub use question::{Draft, DraftClaim, DraftKind, sections};
