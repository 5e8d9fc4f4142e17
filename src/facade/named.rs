//! A map whose entries also have the numeric ids that the machines take.

use std::collections::BTreeMap;

/// Entries by name. Ids count up from 0, so the machines' sorted vectors only ever grow at their ends.
#[derive(Clone)]
pub(super) struct Named<T> {
    ids: BTreeMap<String, u32>,
    entries: Vec<T>,
}

impl<T> Named<T> {
    pub(super) fn new() -> Self {
        Self { ids: BTreeMap::new(), entries: Vec::new() }
    }

    /// The id of this name. An unknown name has the next id, but keeps it only if it's added.
    pub(super) fn id(&self, name: &str) -> u32 {
        let next = self.entries.len().try_into().expect("memory runs out before 2^32 names");
        self.ids.get(name).copied().unwrap_or(next)
    }

    pub(super) fn get(&self, name: &str) -> Option<&T> {
        self.entries.get(self.id(name) as usize)
    }

    pub(super) fn get_mut(&mut self, name: &str) -> Option<&mut T> {
        let id = self.id(name);
        self.entries.get_mut(id as usize)
    }

    /// The entry of this name. If there is none, `make` gets the new id.
    pub(super) fn get_or_add(&mut self, name: &str, make: impl FnOnce(u32) -> T) -> &mut T {
        let id = self.id(name);
        if id as usize == self.entries.len() {
            self.ids.insert(name.to_owned(), id);
            self.entries.push(make(id));
        }
        &mut self.entries[id as usize]
    }

    /// Each name with its entry, in the order of the names.
    pub(super) fn iter(&self) -> impl Iterator<Item = (&str, &T)> {
        self.ids.iter().map(|(name, id)| (name.as_str(), &self.entries[*id as usize]))
    }

    /// The entries, in the order of their ids.
    pub(super) fn entries_mut(&mut self) -> &mut [T] {
        &mut self.entries
    }
}
