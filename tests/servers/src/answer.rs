//! What a store answers to a write, in the words of the timeline language.

use fencelab::store::{Accepted, Reason};

/// `accepted`, `replayed`, the reason for a rejection, such as `stale`, or `unanswered`.
pub type Answer = String;

/// The model's answer in these words.
#[must_use]
pub fn of_the_model(result: Result<Accepted, Reason>) -> Answer {
    let word = match result {
        Ok(Accepted { replayed: true, .. }) => "replayed",
        Ok(_) => "accepted",
        Err(Reason::Stale { .. }) => "stale",
        Err(Reason::Duplicate { .. }) => "duplicate",
        Err(Reason::Missing) => "missing",
        Err(Reason::NotHolder { .. }) => "not-holder",
        Err(Reason::OldOperation { .. }) => "old-operation",
        Err(Reason::NoKey) => "no-key",
        Err(Reason::KeyReused) => "key-reused",
        Err(Reason::Changed { .. }) => "changed",
        Err(Reason::Exists) => "exists",
        Err(Reason::NoRow) => "no-row",
        Err(Reason::Null) => "null",
        Err(Reason::BelowMin { .. }) => "below-min",
    };
    word.to_owned()
}

/// The answer as an expectation of a timeline: `rejected stale`.
#[must_use]
pub fn as_expectation(answer: &str) -> String {
    match answer {
        "accepted" | "replayed" | "unanswered" => answer.to_owned(),
        reason => format!("rejected {reason}"),
    }
}
