//! The goals of an exercise, in words.

use crate::timeline::{expect::checked, names::rename};
use fencelab::wording::{self, Lang};

/// Something that a timeline has to show.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Goal {
    /// The goal in words, without a full stop.
    pub text: String,
    /// Whether the run shows it.
    pub is_met: bool,
}

/// Runs a timeline against `expect` lines. If the two can't be parsed together, it meets none of them, and `start` has to
/// supply their words.
pub(super) fn goals(
    text: &str,
    start: &str,
    expects: &str,
    names: &[(String, String)],
    lang: Lang,
) -> Vec<Goal> {
    let own = checked(text, expects);
    let is_readable = own.is_ok();
    let Ok((mut parsed, results)) = own.or_else(|_| checked(start, expects)) else {
        return Vec::new();
    };

    rename(&mut parsed.timeline.cast, names);
    let goals = results.iter().map(|result| Goal {
        text: wording::expected(result.expected, &parsed.timeline.cast, lang),
        is_met: is_readable && result.passed,
    });
    goals.collect()
}
