//! The most that a block may have. It's checked in the reader's browser, which must not freeze.

/// Bytes of a block.
pub const BYTES_MAX: usize = 50_000;
/// Questions of a block.
pub const QUESTIONS_MAX: usize = 20;
/// Options of a question.
pub const OPTIONS_MAX: usize = 10;
/// Lists and quotations inside each other.
pub const DEPTH_MAX: usize = 10;
/// Lines of a proof.
pub const PROOF_LINES_MAX: usize = 60;
/// Workers or clients of a proof.
pub const WORKERS_MAX: usize = 4;
/// Events of one run of a proof.
pub const EVENTS_MAX: usize = 300;
/// States of one proof.
pub const PROOF_STATES_MAX: u32 = 50_000;
/// States of all proofs of a block.
pub const BLOCK_STATES_MAX: u32 = 150_000;
