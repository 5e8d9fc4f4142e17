//! Storage for native tests. Each test has its own thread, and so its own browser.

use super::Area;
use fencelab_lesson::record::Store;
use std::{cell::RefCell, collections::BTreeMap};

thread_local! {
    static AREAS: RefCell<[BTreeMap<String, String>; 2]> = RefCell::default();
}

impl Area {
    fn with<T>(self, work: impl FnOnce(&mut BTreeMap<String, String>) -> T) -> T {
        AREAS.with_borrow_mut(|areas| work(&mut areas[self as usize]))
    }

    pub fn entries(self, is_wanted: impl Fn(&str) -> bool) -> Vec<(String, String)> {
        self.with(|entries| entries.clone().into_iter().filter(|(key, _)| is_wanted(key)).collect())
    }

    pub fn clear(self) {
        self.with(BTreeMap::clear);
    }
}

impl Store for Area {
    fn load(&self, key: &str) -> Option<String> {
        self.with(|entries| entries.get(key).cloned())
    }

    fn save(&self, key: &str, text: &str) -> bool {
        self.with(|entries| entries.insert(key.to_owned(), text.to_owned()));
        true
    }

    fn forget(&self, key: &str) -> bool {
        self.with(|entries| entries.remove(key));
        true
    }
}
