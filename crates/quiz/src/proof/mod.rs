//! The one prover. A code block and `lesson.toml` both write a [`ClaimProofs`], and the [`Prover`] runs it.

mod checked;
mod claim;
mod diff;
mod picture;
mod promise;
mod prover;
pub(crate) mod run;
mod task;
mod text;
mod trial;
mod verdict;

pub use checked::CheckedClaim;
pub use claim::{ClaimProofs, FixProofs, Proof};
pub use promise::Promise;
pub use prover::{Prover, SqlProver, TriedScript};
pub use run::sentence_of_exercise;
pub use verdict::{Flaw, Part, Refusal, Spot, Verdict};
