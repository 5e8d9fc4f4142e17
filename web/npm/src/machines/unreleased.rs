//! Remembers the leases that clients haven't released, to tell when a client's name alone is ambiguous.

use std::collections::HashMap;

/// A client of one lock.
#[derive(Clone, PartialEq, Eq, Hash)]
pub struct Caller {
    pub lock: String,
    pub client: String,
}

/// The numbers of the grants that each caller may still renew or release, because it hasn't released them.
#[derive(Clone, Default)]
pub struct Unreleased(HashMap<Caller, Vec<u32>>);

impl Unreleased {
    /// Records a new grant.
    pub fn add(&mut self, caller: Caller, number: u32) {
        self.0.entry(caller).or_default().push(number);
    }

    /// Records a release, whether or not it came in time. A release without a number counts for the latest grant.
    pub fn remove(&mut self, caller: &Caller, number: Option<u32>) {
        let Some(numbers) = self.0.get_mut(caller) else { return };
        let is_meant = |known: &u32| number.is_none_or(|number| number == *known);
        if let Some(index) = numbers.iter().rposition(is_meant) {
            numbers.remove(index);
        }
        if numbers.is_empty() {
            self.0.remove(caller);
        }
    }

    /// Whether a request from this caller could be about another grant than the valid one.
    pub fn is_ambiguous(&self, caller: &Caller, valid: u32) -> bool {
        self.0.get(caller).is_some_and(|numbers| *numbers != [valid])
    }

    /// Adds the callers of a backup. None is dropped, because a restore doesn't make a client forget its lease.
    pub fn add_from(&mut self, backup: &Self) {
        let own = std::mem::replace(&mut self.0, backup.0.clone());
        self.0.extend(own);
    }
}
