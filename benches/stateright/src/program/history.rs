//! Judges a store's writes by the definitions in `docs/verdicts.md`. It forgets nothing.

use super::{
    Value,
    store::{Answer, Request},
};

/// The names of the properties about harm.
pub const HARMS: [&str; 5] = [
    "acknowledged-write-lost",
    "effect-doubled",
    "oversold",
    "rightful-holder-refused",
    "job-ran-twice",
];

/// The harm that one action did.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct Harm {
    pub lost: bool,
    pub doubled: bool,
    pub oversold: bool,
    pub refused: bool,
    pub ran_twice: bool,
}

/// The writes that a store has applied, and whether each was acknowledged.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct History(Vec<(Request, bool)>);

impl History {
    /// Notes the store's answer. The row held `before`.
    pub fn note(
        &mut self,
        request: Request,
        answer: Answer,
        before: Value,
        by_holder: bool,
    ) -> Harm {
        let (write, mut harm) = (request.write, Harm::default());
        let earlier = self.0.iter().find(|(it, _)| *it == request).copied();
        match answer {
            Answer::Applied => {
                harm.lost = !write.adds && self.overwrites(request);
                let attempt = |it: &Request| (it.worker, it.first);
                harm.doubled = self.0.iter().any(|(it, _)| attempt(it) == attempt(&request))
                    || (write.key.is_some()
                        && self.0.iter().any(|(it, _)| it.write.key == write.key));
                harm.oversold = write.adds
                    && before != Value::Empty
                    && (0..-write.value.number()).contains(&before.number());
                self.0.push(earlier.unwrap_or((request, false)));
            }
            Answer::Replayed(first) => {
                harm.lost = (first.write.value, first.write.adds) != (write.value, write.adds);
            }
            Answer::Refused => harm.refused = by_holder && earlier.is_none(),
            Answer::Conflict => {}
        }
        harm
    }

    pub fn acknowledge(&mut self, request: Request) {
        self.0.iter_mut().for_each(|(it, acknowledged)| *acknowledged |= *it == request);
    }

    /// Whether the row owes its value to an acknowledged write that this one shouldn't replace: one
    /// that it hasn't read, or one of a newer grant.
    fn overwrites(&self, request: Request) -> bool {
        let read = request.read.map(|read| &self.0[..read.writes.into()]);
        let base = self.0.iter().rposition(|(it, acknowledged)| *acknowledged && !it.write.adds);
        let mut shown = self.0.iter().enumerate().skip(base.unwrap_or(0));
        shown.any(|(place, (it, acknowledged))| {
            let is_newer = match read {
                Some(read) => place >= read.len() && read.last().is_none_or(|(last, _)| last != it),
                None => it.grant.number > request.grant.number,
            };
            *acknowledged && *it != request && is_newer
        })
    }
}
