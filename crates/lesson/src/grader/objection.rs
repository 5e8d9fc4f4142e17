//! Why a changed timeline doesn't count, even if its run meets the goal.

use fencelab::{
    say,
    timeline::ast::Property,
    wording::{self, Lang},
};

/// Why a changed timeline doesn't count.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Objection {
    /// This line had to stay, but is gone or changed.
    NotKept(String),
    /// The exercise doesn't offer this change.
    NotOffered,
    /// It only changes times, so the old order of events is still possible.
    OnlyTimes,
    /// This isn't ruled out in another order of events.
    Unproved(String),
    /// A client ignores the lock, which breaks any design. This sentence says which.
    IgnoresLock(String),
    /// It rests on a longer lease, or on one that never expires. This sentence says which.
    AvoidsExpiry(String),
    /// It does other work than the exercise, or has other faults. This sentence says which.
    OtherStory(String),
}

impl Objection {
    pub(crate) fn in_another_order(property: Property, lang: Lang) -> Self {
        Self::Unproved(wording::property(property, lang).to_owned())
    }

    /// The reason in a row of grades.
    pub(crate) fn message(&self, lang: Lang) -> String {
        match self {
            Self::NotKept(line) => {
                say!(lang, zh: "这一行要保留：{line}", en: "This line has to stay: {line}")
            }
            Self::NotOffered => say!(lang,
                zh: "这一次可以，但这道题只认它提供的改法。",
                en: "It works in this run, but the exercise only grades the changes that it offers."),
            Self::OnlyTimes => say!(lang,
                zh: "只改了时间，原来的次序仍可能发生。",
                en: "It only changes times, so the old order is still possible."),
            Self::Unproved(what) => say!(lang,
                zh: "这一次可以，但换个次序仍可能出现：{what}。",
                en: "It works in this run, but another order may still lead to: {what}."),
            Self::IgnoresLock(sentence)
            | Self::AvoidsExpiry(sentence)
            | Self::OtherStory(sentence) => sentence.clone(),
        }
    }
}
