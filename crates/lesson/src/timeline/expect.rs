//! Checks a claim about a timeline, one or more `expect` lines, by running it.

use crate::{bilingual, text::Words};
use fencelab::{
    Headline, say,
    timeline::{Parsed, ast::FinalClaim, parse},
    verdict::{Checked, Impact},
    wording::Lang,
};
use std::{error::Error, fmt};

/// Why a claim couldn't be checked: the timeline or the claim can't be parsed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ClaimError {
    /// The first error, in Chinese and English.
    pub message: Words,
}

impl fmt::Display for ClaimError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.message.en)
    }
}

impl Error for ClaimError {}

/// Runs a timeline and checks whether a claim about it, one or more `expect` lines, is true.
///
/// # Errors
/// When timeline and claim together can't be parsed, or the claim has no `expect` line.
pub fn holds(timeline: &str, claim: &str) -> Result<bool, ClaimError> {
    Ok(checked(timeline, claim)?.1.iter().all(|claim| claim.passed))
}

/// A sentence to add to a refusal, if a claim about a lock has another result right after the last line than at the
/// end of the run, where every lease has run out. Otherwise empty.
#[must_use]
pub fn advice_on_moment(timeline: &str, claim: &str) -> Words {
    let text = format!("{timeline}\n{claim}");
    let mut timeline = parse(&text).timeline;
    let at_end = fencelab::run(&timeline);
    let Some(last) = at_end.starts.iter().copied().max() else { return Words::default() };
    for expect in &mut timeline.expects {
        if let FinalClaim::Holder(.., at) | FinalClaim::Believes(.., at) = &mut expect.kind {
            at.get_or_insert(last);
        }
    }

    let mut results = at_end.expectations.iter().zip(fencelab::run(&timeline).expectations);
    let Some((differing, _)) = results.find(|(late, early)| late.passed != early.passed) else {
        return Words::default();
    };
    let expected = differing.span.of(&text);
    bilingual!(
        zh: "不写`at`时，预期说的是所有租约都过期以后。要问最后一行之后的那一刻，请写`expect {expected} at {last}`，关于这把锁的其他预期也加上`at {last}`。",
        en: " Without `at`, an expectation is about the time when all leases have run out. For the moment after the last line, write `expect {expected} at {last}`, and add `at {last}` to any other about the lock.",
    )
}

/// Whether the run of a timeline has a harm or a risk.
#[must_use]
pub fn goes_wrong(timeline: &str) -> bool {
    let parsed = parse(timeline);
    let headline = Headline::of(&parsed, &fencelab::run(&parsed.timeline));
    matches!(headline.impact(), Impact::Harm | Impact::Risk)
}

/// Runs a timeline and checks each line of a claim about it.
pub(crate) fn checked(timeline: &str, claim: &str) -> Result<(Parsed, Vec<Checked>), ClaimError> {
    let text = format!("{}\n{}", timeline.trim_end(), claim.trim());
    let parsed = parse(&text);
    if let Some(first) = parsed.diagnostics.iter().find(|_| !parsed.is_readable()) {
        let message = |lang| {
            // The author knows neither text as one.
            let line = text.lines().nth(first.line as usize).unwrap_or_default().trim();
            let what = first.message(lang);
            say!(lang, zh: "“{line}”：{what}", en: "`{line}`: {what}")
        };
        return Err(ClaimError { message: Words { zh: message(Lang::Zh), en: message(Lang::En) } });
    }
    let first_line_of_claim =
        parsed.line_of(u32::try_from(timeline.trim_end().len()).unwrap_or(0)) + 1;
    let mut claims = fencelab::run(&parsed.timeline).expectations;
    claims.retain(|result| result.line >= first_line_of_claim);
    if claims.is_empty() {
        let message = bilingual!(zh: "没有expect行", en: "there is no expect line");
        return Err(ClaimError { message });
    }
    Ok((parsed, claims))
}
