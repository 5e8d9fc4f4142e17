//! The keywords that several stages need. Each of the others is beside the function that parses it.

use super::{spelling::find_keyword, typos::closest_match};

/// The words that can start a line, apart from names and labels.
pub(crate) const FIRST_WORDS: [&str; 6] = ["lock", "store", "client", "step", "expect", "lease"];

/// The words that start a goal. They aren't reserved: a client may have such a name.
pub(crate) const GOALS: [&str; 2] = ["always", "finally"];

/// The word that accepts a harm. It isn't reserved either.
pub(crate) const ALLOW: &str = "allow";

/// The words that put a sentence in quotes at the end of a line. Without the quotes, they're names.
pub(crate) const REMARKS: [&str; 2] = ["note", "caption"];

/// The words that start an expectation. The first five are about the lock service.
pub(crate) const CLAIMS: [&str; 13] = [
    "token",
    "lease",
    "granted",
    "denied",
    "queued",
    "accepted",
    "rejected",
    "replayed",
    "unanswered",
    "skipped",
    "value",
    "empty",
    "storage",
];

/// Words that a statement doesn't have, and that aren't meant as a name or as a typo of an option. All but the first
/// start a condition or a loop.
pub(crate) const UNSUPPORTED: [&str; 9] =
    ["for", "if", "unless", "else", "until", "while", "repeat", "retry", "try"];

/// The option of a job that renews its lease.
pub(crate) const WATCHDOG: &str = "renewing every";

/// The option of a write that is based on a read, with the space before it.
pub(crate) const FROM_READ: &str = " from read";

/// Whether an expectation can start with this word.
pub(crate) fn is_claim(word: &str) -> bool {
    find_keyword(word, &CLAIMS).is_some()
}

/// Whether a line that starts with this name, and isn't complete yet, would be taken for a typo of another.
pub(crate) fn is_like_a_keyword(name: &str) -> bool {
    closest_match(name, &FIRST_WORDS).is_some()
}
