//! What the prover has found out about a claim, and what readers get to see of that.

use super::verdict::Refusal;
use fencelab_lesson::{Words, question::Claim};

/// A claim whose proofs have been tried.
#[derive(Clone, Debug, Default)]
pub struct CheckedClaim {
    /// What was proved about its key, and then about its fix.
    pub sentences: Vec<Words>,
    /// The first reason why the key or the fix isn't proved. If that doesn't stop a build, one that does may follow it.
    pub refusals: Vec<Refusal>,
    /// An order of its proof, as a timeline. An SQL script has none.
    pub(super) picture: Option<String>,
    pub(super) fix: FixStatus,
}

#[derive(Clone, Debug, Default)]
pub(super) enum FixStatus {
    /// The promise holds. This has an order of its proof, unless that's an SQL script.
    Proved(Option<String>),
    #[default]
    Unproved,
    /// An order breaks the promise, or there's nothing to fix.
    Wrong,
}

impl CheckedClaim {
    /// Whether the key and the fix are proved.
    #[must_use]
    pub fn is_proved(&self) -> bool {
        self.refusals.is_empty()
    }

    /// Gives a claim the pictures of its proofs, where its author has named no figure. `to_text` converts a timeline.
    ///
    /// A fix's picture has its promise as a green headline, so only a proved fix has one. Readers copy a fix, so a wrong
    /// one is left out.
    pub fn illustrate<Text>(&self, claim: &mut Claim<Text>, to_text: impl Fn(&str) -> Text) {
        if claim.figure.is_none() {
            claim.picture = self.picture.as_deref().map(&to_text);
        }

        let Some(fix) = &mut claim.fix else { return };
        match &self.fix {
            FixStatus::Proved(_) if fix.figure.is_some() => {}
            FixStatus::Proved(picture) => fix.picture = picture.as_deref().map(&to_text),
            FixStatus::Unproved => fix.figure = None,
            FixStatus::Wrong => claim.fix = None,
        }
    }

    /// Later reasons mostly follow from the first, so they only count if they stop a build.
    pub(super) fn refuse(&mut self, refusal: Option<Refusal>) {
        let is_first = self.refusals.is_empty();
        self.refusals.extend(refusal.filter(|found| is_first || found.flaw.kind.stops_build()));
    }
}
