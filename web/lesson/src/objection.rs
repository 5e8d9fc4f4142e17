//! Changes that don't count, even if their run meets the goal.

use super::grade::{holds, says_holds};
use crate::{
    lines::{Bare, lines},
    view::{ItemView, Kind},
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
}

impl ItemView {
    /// What speaks against this text as an answer.
    pub(crate) fn objection(&self, text: &str) -> Option<Objection> {
        if let Some((place, _)) = self.controls.find(text) {
            let what = &self.controls.versions.get(place)?.unproved;
            return (!what.is_empty()).then(|| Objection::Unproved(what.clone()));
        }
        let [start, solution, own] = [&*self.timeline, &self.solution, text].map(lines);
        // Without the fault, the client or the write, it's another story.
        let is_removed = |line: &&Bare| {
            let count = |all: &[Bare]| all.iter().filter(|it| it.topic().eq(line.topic())).count();
            !line.begins("expect") && count(&own) < count(&start).min(count(&solution))
        };
        if let Some(line) = self.not_kept(&start, &own).or_else(|| start.iter().find(is_removed)) {
            return Some(Objection::NotKept(line.text.clone()));
        }
        if self.controls.closed || self.needs_own_writes(&own, [&start, &solution]) {
            return Some(Objection::NotOffered);
        }
        let old: Vec<String> = start.iter().map(Bare::untimed).collect();
        let is_retimed = |all: &[Bare]| {
            all.len() == old.len() && all.iter().all(|it| old.contains(&it.untimed()))
        };
        let needs_more = self.kind == Kind::Fix
            && says_holds(&self.timeline, &self.goal)
            && !is_retimed(&solution);
        (needs_more && is_retimed(&own)).then_some(Objection::OnlyTimes)
    }

    /// Whether a design only breaks because of writes that the answer has added. Anybody can overwrite a store that way.
    fn needs_own_writes(&self, own: &[Bare], given: [&[Bare]; 2]) -> bool {
        let mut rest = String::new();
        let mut has_own = false;
        for line in own {
            let count = |all: &[Bare]| all.iter().filter(|it| it.topic().eq(line.topic())).count();
            let is_added = |all: &&[Bare]| {
                count(own) > count(all) && all.iter().all(|it| it.text != line.text)
            };
            let writes = line.text.split(' ').any(|it| matches!(it, "write" | "work" | "storage"));
            match writes && given.iter().all(is_added) {
                true => has_own = true,
                false => rest.extend([&line.text, "\n"]),
            }
        }
        self.kind == Kind::Break && has_own && holds(&rest, &self.goal) != Ok(true)
    }

    /// The first line of `keep` that is gone or changed.
    pub(crate) fn not_kept<'a>(&self, start: &'a [Bare], own: &[Bare]) -> Option<&'a Bare> {
        let has_to_stay = |line: &Bare| self.keep.iter().any(|begin| line.begins(begin));
        start.iter().find(|line| has_to_stay(line) && own.iter().all(|it| it.text != line.text))
    }
}
