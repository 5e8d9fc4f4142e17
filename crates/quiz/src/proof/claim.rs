//! What the prover gets of a claim, whichever syntax it's written in.

use fencelab::{program::Document, timeline::with_plain_line_ends};
use std::collections::BTreeSet;

/// A claim's key, its proof and its fix.
#[derive(Clone, Debug)]
pub struct ClaimProofs {
    /// Whether the key says that the colleague is right.
    pub is_true: bool,
    /// What decides that.
    pub proof: Proof,
    /// What makes up for a wrong claim.
    pub fix: Option<FixProofs>,
}

/// A text that is tried in every order.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Proof {
    /// A timeline, a program or an SQL script.
    pub text: String,
    /// Whether it's an SQL script, whose own verdict decides.
    pub is_sql: bool,
    /// A harm that is denied, beside the text's goals. Without either, any harm is.
    pub property: Option<String>,
    /// Whether no pause outlasts a lease.
    pub short_pauses: bool,
    /// One of these may happen, once.
    pub faults: Vec<String>,
}

/// The proof of a fix, as its author writes it.
#[derive(Clone, Debug)]
pub struct FixProofs {
    /// The promise has to hold here. Its faults are added to the claim's.
    pub with: Proof,
    /// The promise has to fail here. Only its text counts.
    pub without: Proof,
    /// Whether the fix tells its readers what it doesn't cover.
    pub has_limit: bool,
}

impl FixProofs {
    /// The proofs with and without the fix, under one promise and the same faults. A fix with neither goals nor a
    /// property promises what the colleague has claimed.
    #[must_use]
    pub fn under_one_promise(&self, claim: &Proof) -> [Proof; 2] {
        let mut with = self.with.clone();
        with.faults.extend_from_slice(&claim.faults);
        with.faults.sort();
        with.faults.dedup();

        let is_sql = with.is_sql || self.without.is_sql;
        let has_goals = !with.is_sql && has_goals(&with.text);
        let mut text = self.without.text.clone();
        if !has_goals && with.property.is_none() {
            with.property.clone_from(&claim.property);
            if !is_sql {
                with.text = with_goals_of(&text, &with.text);
            }
        } else if !is_sql {
            text = with_goals_of(&with.text, &text);
        }

        let without = Proof { text, is_sql: self.without.is_sql, ..with.clone() };
        [with, without]
    }
}

/// A timeline or a program with the goals and `allow` lines of `source` in place of its own. Its lines keep their numbers.
pub(super) fn with_goals_of(source: &str, text: &str) -> String {
    let [source, text] = [source, text].map(with_plain_line_ends);
    let own = goal_and_allow_lines(&text);
    let kept =
        (0..).zip(text.lines()).map(|(number, line)| if own.contains(&number) { "" } else { line });

    let wanted = goal_and_allow_lines(&source);
    let goals = (0..).zip(source.lines()).filter(|(number, _)| wanted.contains(number));
    kept.chain(goals.map(|(_, line)| line.trim())).flat_map(|line| [line, "\n"]).collect()
}

fn goal_and_allow_lines(text: &str) -> BTreeSet<u32> {
    Document::parse(text).parsed().timeline.goal_and_allow_lines()
}

pub(super) fn has_goals(text: &str) -> bool {
    !Document::parse(text).parsed().timeline.goals.is_empty()
}
