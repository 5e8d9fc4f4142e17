//! The maximum size of a timeline or a program. Beyond a limit, there's a diagnostic instead of a slow page.

/// Bytes of text.
pub const TEXT_BYTES_MAX: usize = 1 << 20;
/// Lines of text.
pub const LINES_MAX: usize = 20_000;
/// Characters of one name.
pub const NAME_CHARS_MAX: usize = 64;
/// Clients, locks, stores and rows, this many of each.
pub const NAMES_MAX: usize = 256;
/// Errors, and warnings. After this many errors, the rest of the text isn't parsed.
pub const DIAGNOSTICS_MAX: usize = 100;

/// A program's workers, in all blocks together.
pub const WORKERS_MAX: usize = 8;
/// Levels of `if`, `else` and `repeat` inside each other.
pub const NESTING_MAX: usize = 8;
/// Rounds of one `repeat`.
pub const REPEAT_MAX: u32 = 20;
/// Instructions of one worker, with its loops unrolled.
pub const INSTRUCTIONS_MAX: usize = 200;
/// How often a job may renew within the length of one lease.
pub const RENEWALS_MAX: u32 = 1_000;

/// The maximum number of captions. A step's square in the picture has room for two digits.
pub(crate) const CAPTIONS_MAX: usize = 99;
