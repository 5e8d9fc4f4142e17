//! All that one student has handed in, which becomes one row of the table.

use super::{item::Item, student::Student};
use std::collections::{BTreeMap, BTreeSet};

/// What a student has handed in, in one place or several.
pub struct Submission {
    pub who: String,
    pub student: Student,
    pub items: Vec<Item>,
    /// The student's attempts that don't count.
    pub replaced: Vec<Self>,
    /// Why none of it is graded, if so.
    pub refusal: Option<String>,
    /// The checksums that a stamp of version 1 may have for this student, given the same download.
    pub v1_checksums: BTreeSet<u32>,
    /// Whether the rules of those stamps gave this student all the work that counts today, and only ordered it differently.
    pub had_same_owner: bool,
}

impl Submission {
    pub fn new(who: String, student: Student, items: Vec<Item>) -> Self {
        Self {
            who,
            student,
            items,
            replaced: Vec::new(),
            refusal: None,
            v1_checksums: BTreeSet::new(),
            had_same_owner: false,
        }
    }

    /// The attempt that counts, and then the others.
    pub fn attempts(&self) -> impl Iterator<Item = &Self> {
        std::iter::once(self).chain(&self.replaced)
    }
}

/// Joins the submissions that have the same key, in the place of the first. One without a key stays by itself.
pub fn merge_by_key<Key: Ord>(
    keyed: impl IntoIterator<Item = (Option<Key>, Submission)>,
) -> Vec<Submission> {
    let mut all: Vec<Submission> = Vec::new();
    let mut places = BTreeMap::new();
    for (key, new) in keyed {
        let place = match key {
            Some(key) => *places.entry(key).or_insert(all.len()),
            None => all.len(),
        };
        if let Some(first) = all.get_mut(place) {
            first.items.extend(new.items);
            first.v1_checksums.extend(new.v1_checksums);
            first.refusal = first.refusal.take().or(new.refusal);
        } else {
            all.push(new);
        }
    }
    all
}
