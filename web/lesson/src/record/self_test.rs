//! Which questions a reader's attempt at a self-test has. An attempt keeps them, however the test changes.

use super::{Store, StoredAnswer, key};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// The ids of a self-test's questions.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct TestForm {
    /// The id of the test.
    pub id: String,
    /// The questions of a new attempt.
    pub current: Vec<String>,
    /// The questions before any was replaced. Up to 346db866, an attempt didn't list its own.
    pub original: Vec<String>,
    /// The right option of each question that the test has or had.
    pub keys: BTreeMap<String, String>,
}

impl TestForm {
    /// The questions of the reader's attempt or, before the first answer, of a new one.
    pub fn attempt(&self, store: &impl Store) -> Vec<String> {
        let is_answered = |id: &String| StoredAnswer::load(store, &self.id, id).is_some();
        let list = store.load(&key::test_questions(&self.id)).unwrap_or_default();
        let listed: Vec<String> =
            list.split('\t').filter(|id| self.keys.contains_key(*id)).map(str::to_owned).collect();
        if listed.iter().any(is_answered) {
            return listed;
        }

        let mut replaced = self.original.iter().filter(|id| !self.current.contains(id));
        if replaced.any(is_answered) { self.original.clone() } else { self.current.clone() }
    }

    /// Keeps the questions of an attempt. Returns whether that worked.
    pub fn save_attempt(&self, store: &impl Store, questions: &[String]) -> bool {
        store.save(&key::test_questions(&self.id), &questions.join("\t"))
    }

    /// Forgets the attempt and all answers, so that the next attempt has today's questions.
    pub fn forget_attempt(&self, store: &impl Store) {
        store.forget(&key::test_questions(&self.id));
        for question in self.keys.keys() {
            StoredAnswer::forget(store, &self.id, question);
        }
    }

    /// For each question of a finished attempt, whether its answer is right.
    pub fn marks(&self, store: &impl Store) -> Option<Vec<bool>> {
        let mark = |id: &String| {
            Some(StoredAnswer::load(store, &self.id, id)?.given == *self.keys.get(id)?)
        };
        self.attempt(store).iter().map(mark).collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::record::MapStore;

    fn ids(list: &str) -> Vec<String> {
        list.split(' ').map(str::to_owned).collect()
    }

    fn form(current: &str) -> TestForm {
        let keys = ids("old new newer same").into_iter().map(|id| (id, "right".to_owned()));
        TestForm {
            id: "test".to_owned(),
            current: ids(current),
            original: ids("old same"),
            keys: keys.collect(),
        }
    }

    fn answer(store: &MapStore, question: &str, given: &str) {
        StoredAnswer { given: given.to_owned(), is_guess: false }.save(store, "test", question);
    }

    #[test]
    fn an_attempt_without_a_list_has_the_questions_that_its_answers_fit() {
        for (answered, questions) in
            [("old", "old same"), ("new", "new same"), ("same", "new same")]
        {
            let store = MapStore::default();
            answer(&store, answered, "right");
            assert_eq!(form("new same").attempt(&store), ids(questions));
        }
    }

    #[test]
    fn an_attempt_keeps_its_questions_and_marks_until_it_is_taken_again() {
        let store = MapStore::default();
        form("new same").save_attempt(&store, &ids("new same"));
        answer(&store, "new", "right");
        answer(&store, "old", "right");

        let changed = form("newer same");
        assert_eq!(changed.attempt(&store), ids("new same"));
        assert_eq!(changed.marks(&store), None);
        answer(&store, "same", "");
        assert_eq!(changed.marks(&store), Some(vec![true, false]));

        changed.forget_attempt(&store);
        assert_eq!(changed.attempt(&store), ids("newer same"));
        assert!(store.borrow().is_empty());
    }
}
