//! The one prover. A code block and `lesson.toml` both write a [`ClaimProofs`], and the [`Prover`] runs it.

mod claim;
mod picture;
mod promise;
mod prover;
pub(crate) mod run;
mod trial;
mod verdict;

pub use claim::{ClaimProofs, FixProofs, Proof};
pub use promise::Promise;
pub use prover::{ProvedClaim, Prover, SqlProver, TriedScript};
pub use verdict::{Flaw, Part, Refusal, Spot, Verdict};
