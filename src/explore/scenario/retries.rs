//! Finds the writes with which a worker tries the same addition again, and gives them one idempotency key.
//!
//! A timeline doesn't show why a client adds twice. The key tells the judges, and the reader, that both writes are one operation.

use super::build::Scenario;
use crate::{
    ids::{KeyId, RowId, StoreId, Value},
    program::{AfterStatement, Op, Reply, reachable_after},
    timeline::ast::{Action, Statement, Write},
};

impl Scenario {
    /// Whether one of the text's own writes says `reply lost`.
    pub(crate) fn has_write_with_lost_reply(&self) -> bool {
        self.steps.iter().filter_map(|step| step.write()).any(|write| write.travel.reply_lost)
    }

    pub(crate) fn give_retries_keys(&mut self) {
        for worker in 0..self.scripts.len() {
            for attempts in self.attempts(&self.scripts[worker].code) {
                let key = self.new_key();
                self.retry_keys.push(key);
                for step in attempts {
                    set_key(&mut self.steps[step].statement, key);
                    set_key(&mut self.timeline.lines[step].statement, key);
                }
                // No other worker has this key.
                self.scripts[worker].twin = None;
            }
        }
    }

    /// The groups of steps that add the same to one row, and of which none follows once another was accepted.
    fn attempts(&self, code: &[Op]) -> Vec<Vec<usize>> {
        let mut groups: Vec<Attempts> = Vec::new();
        for (place, op) in code.iter().enumerate() {
            let Op::Do(step) = *op else { continue };
            if matches!(self.steps[step].action(), Some(Action::Retry(_))) {
                let follows = self.follows_acceptance(code, place);
                groups.iter_mut().for_each(|group| group.follows.extend(&follows));
            }
            let Some(write) = self.steps[step].write().filter(|write| self.takes_key(write)) else {
                continue;
            };
            let change = (write.store, write.row, write.value);
            let follows = self.follows_acceptance(code, place);
            match groups
                .iter_mut()
                .find(|group| group.change == change && !group.follows.contains(&place))
            {
                Some(group) => {
                    group.steps.push(step);
                    group.follows.extend(follows);
                }
                None => groups.push(Attempts { change, steps: vec![step], follows }),
            }
        }
        groups.into_iter().map(|group| group.steps).filter(|steps| steps.len() > 1).collect()
    }

    /// Whether this is an addition that nothing identifies yet, and whose stores would ignore a key.
    fn takes_key(&self, write: &Write) -> bool {
        let stores = &self.timeline.stores;
        let behind = |store: &StoreId| Some(stores[store.index()].forwards?.to);
        let mut way = std::iter::successors(Some(write.store), behind).take(stores.len());
        write.adds
            && write.key.is_none()
            && write.task.is_none()
            && !way.any(|store| stores[store.index()].policy.value.keeps_keys())
    }

    /// The instructions that the worker may get to after the write at `place` was accepted.
    fn follows_acceptance(&self, code: &[Op], place: usize) -> Vec<usize> {
        reachable_after(code, place, Reply::Accepted, |op| match op.statement() {
            Some(step) if self.steps[step].takes_time() => AfterStatement::Unchanged,
            _ => AfterStatement::Unknown,
        })
    }

    fn new_key(&mut self) -> KeyId {
        let keys = &mut self.timeline.cast.keys;
        let mut names = (1..=keys.len() + 1).map(|number| format!("retry-{number}"));
        let name = names.find(|name| !keys.contains(name)).unwrap_or_default();
        keys.push(name);
        KeyId(u32::try_from(keys.len() - 1).unwrap_or(u32::MAX))
    }
}

/// Steps that try the same addition.
struct Attempts {
    /// Where they add, and how much.
    change: (StoreId, RowId, Value),
    steps: Vec<usize>,
    /// The instructions that may follow an accepted one. None of them is another attempt.
    follows: Vec<usize>,
}

fn set_key(statement: &mut Statement, key: KeyId) {
    match statement {
        Statement::Do(_, Action::Write(write)) => write.key = Some(key),
        Statement::Do(_, Action::CheckThenWrite(guarded) | Action::RenewThenWrite(guarded)) => {
            guarded.write.key = Some(key);
        }
        _ => {}
    }
}
