//! Finds students by id or by name: in a roster, in a gradebook, or among each other. A student is
//! a place in that list.

use crate::words;
use std::collections::{BTreeMap, BTreeSet};

/// Whose a file or a row is.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Owner {
    Nobody,
    One(usize),
    Several(Vec<usize>),
}

pub type Students = BTreeSet<usize>;

/// The students who have each id, name or word.
#[derive(Default)]
pub struct StudentIndex(BTreeMap<String, Students>);

impl StudentIndex {
    pub fn add(&mut self, key: &str, student: usize) {
        self.0.entry(key.to_owned()).or_default().insert(student);
    }

    pub fn get(&self, key: &str) -> Option<&Students> {
        self.0.get(key)
    }

    pub fn all(&self, key: &str) -> impl Iterator<Item = usize> {
        self.get(key).into_iter().flatten().copied()
    }

    pub fn count(&self, key: &str) -> usize {
        self.get(key).map_or(0, Students::len)
    }

    pub fn key_count(&self) -> usize {
        self.0.len()
    }

    pub fn owner(&self, key: &str) -> Owner {
        let students: Vec<usize> = self.all(key).collect();
        match students[..] {
            [] => Owner::Nobody,
            [student] => Owner::One(student),
            _ => Owner::Several(students),
        }
    }
}

/// Finds `Ana` for `Ana Ruiz`, and the other way round, without comparing every pair of names.
#[derive(Default)]
pub struct NameIndex {
    names: BTreeMap<usize, BTreeSet<String>>,
    by_each_word: StudentIndex,
    /// A shorter name has to match with all its words, so it's enough to file it under its rarest.
    by_rarest_word: StudentIndex,
}

impl NameIndex {
    pub fn add(&mut self, name: BTreeSet<String>, student: usize) {
        if let Some(word) = self.rarest_word(&name) {
            self.by_rarest_word.add(word, student);
        }
        for word in &name {
            self.by_each_word.add(word, student);
        }
        self.names.insert(student, name);
    }

    /// The students whose name has all of these words, or no others.
    pub fn overlapping(&self, name: &BTreeSet<String>) -> Students {
        let mut found: Students =
            name.iter().flat_map(|word| self.by_rarest_word.all(word)).collect();
        if let Some(word) = self.rarest_word(name) {
            found.extend(self.by_each_word.all(word));
        }
        found.retain(|student| words::overlap(name, &self.names[student]));
        found
    }

    fn rarest_word<'n>(&self, name: &'n BTreeSet<String>) -> Option<&'n String> {
        name.iter().min_by_key(|word| self.by_each_word.count(word))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_index_finds_what_comparing_every_pair_finds() {
        let name = |bits: usize| -> BTreeSet<String> {
            (0..5).filter(|word| bits & (1 << word) != 0).map(|word| word.to_string()).collect()
        };
        let mut index = NameIndex::default();
        for student in 0..32 {
            index.add(name(student), student);
        }
        for wanted in (0..32).map(name) {
            let expected = (0..32).filter(|student| words::overlap(&wanted, &name(*student)));
            assert_eq!(index.overlapping(&wanted), expected.collect());
        }
    }
}
