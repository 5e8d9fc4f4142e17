//! The maximum size of a program. The [limits of a timeline](crate::timeline::limits) apply, too.

/// Workers, in all blocks together.
pub const WORKERS_MAX: usize = 8;
/// Levels of `if`, `else` and `repeat` inside each other.
pub const NESTING_MAX: usize = 8;
/// Rounds of one `repeat`.
pub const REPEAT_MAX: u32 = 20;
/// Instructions of one worker, with its loops unrolled.
pub const INSTRUCTIONS_MAX: usize = 200;
/// How often a job may renew within the length of one lease.
pub const RENEWALS_MAX: u32 = 1_000;
