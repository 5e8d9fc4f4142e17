//! Gives each name that a machine knows an id, and forgets the names that it no longer needs.

use std::collections::BTreeMap;

/// So few names are never worth a search for unused ones.
const FEW: usize = 8;

/// The names of one kind, such as clients, and their ids.
#[derive(Clone, Debug, Default)]
pub struct Names {
    ids: BTreeMap<String, u32>,
    /// The name of each id. A forgotten name is empty.
    names: Vec<String>,
    /// Ids of forgotten names. New names get them first.
    free: Vec<u32>,
    /// How many names were left after the last search for unused ones.
    needed: usize,
}

impl Names {
    /// The id of this name. A new name gets an unused id.
    pub fn id(&mut self, name: &str) -> u32 {
        if let Some(id) = self.find(name) {
            return id;
        }

        let id = self.free.pop().unwrap_or_else(|| self.add_id());
        self.names[id as usize] = name.to_owned();
        self.ids.insert(name.to_owned(), id);
        id
    }

    fn add_id(&mut self) -> u32 {
        let id = u32::try_from(self.names.len()).expect("memory runs out before 2^32 names");
        self.names.push(String::new());
        id
    }

    /// The id of this name, if it has one.
    #[must_use]
    pub fn find(&self, name: &str) -> Option<u32> {
        self.ids.get(name).copied()
    }

    pub(super) fn name(&self, id: u32) -> &str {
        &self.names[id as usize]
    }

    /// All names with their ids, in the order of the names.
    pub fn iter(&self) -> impl Iterator<Item = (&str, u32)> {
        self.ids.iter().map(|(name, id)| (name.as_str(), *id))
    }

    /// Forgets all names but those `in_use`. To cost little on average, it looks for them only when
    /// there are twice as many names as were needed last time. Call it before a request, not while the
    /// machine hasn't yet seen an id that was just given out.
    pub(super) fn forget<Used: Iterator<Item = u32>>(&mut self, in_use: impl FnOnce() -> Used) {
        if self.ids.len() < FEW.max(2 * self.needed) {
            return;
        }

        let mut is_used = vec![false; self.names.len()];
        for id in in_use() {
            is_used[id as usize] = true;
        }
        for (_, id) in self.ids.extract_if(.., |_, id| !is_used[*id as usize]) {
            self.names[id as usize] = String::new();
            self.free.push(id);
        }
        self.needed = self.ids.len();
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn names_that_nobody_needs_are_forgotten_and_the_others_keep_their_ids() {
        let mut names = Names::default();
        names.id("unused");
        names.id("kept");
        for request in 0..10_000 {
            names.forget(|| [1].into_iter());
            let name = request.to_string();
            let id = names.id(&name);
            assert_eq!(names.name(id), name);
        }
        assert!(names.names.len() <= FEW, "{}", names.names.len());
        assert_eq!((names.find("unused"), names.find("kept")), (None, Some(1)));
        assert_eq!(names.name(1), "kept");
    }

    #[test]
    fn names_that_are_all_needed_are_looked_through_rarely() {
        let mut names = Names::default();
        let mut searches = 0;
        for name in 0..10_000 {
            names.forget(|| {
                searches += 1;
                0..name
            });
            assert_eq!(names.id(&name.to_string()), name);
        }
        assert!(searches < 15, "{searches}");
    }
}
