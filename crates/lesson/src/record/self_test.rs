//! A reader's attempts at a self-test. An attempt keeps its questions, however the test changes, and the first one keeps
//! its result, however often the test is taken again.

use super::{Store, StoredAnswer, earlier_beliefs, key, parts_of_pick, pick_id};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

/// A finished attempt. It's stored as two lines with tabs: each `QUESTION/OPTION`, and then the beliefs.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TestResult {
    /// The id of each question, with what was [given](StoredAnswer::given).
    pub answers: Vec<(String, String)>,
    /// The ids of the beliefs that the reader held before.
    pub earlier_beliefs: Vec<String>,
}

impl TestResult {
    /// The first result of a test that the reader has started again.
    pub fn load_first(store: &impl Store, test: &str) -> Option<Self> {
        let text = store.load(&key::first_result(test))?;
        let (picks, beliefs) = text.split_once('\n')?;

        let mut answers = Vec::new();
        for pick in picks.split('\t') {
            let (question, given) = parts_of_pick(pick)?;
            answers.push((question.to_owned(), given.to_owned()));
        }
        let earlier_beliefs = beliefs.split_terminator('\t').map(str::to_owned).collect();
        Some(Self { answers, earlier_beliefs })
    }

    /// Returns whether that worked.
    fn save_as_first(&self, store: &impl Store, test: &str) -> bool {
        let picks: Vec<String> =
            self.answers.iter().map(|(question, given)| pick_id(question, given)).collect();
        let text = format!("{}\n{}", picks.join("\t"), self.earlier_beliefs.join("\t"));
        store.save(&key::first_result(test), &text)
    }

    /// `None` unless all of these questions are answered.
    fn of_answers(store: &impl Store, test: &str, questions: &[String]) -> Option<Self> {
        let answer = |id: &String| Some((id.clone(), StoredAnswer::load(store, test, id)?.given));
        let answers = questions.iter().map(answer).collect::<Option<_>>()?;
        Some(Self { answers, earlier_beliefs: earlier_beliefs(store, test) })
    }
}

/// The ids of a self-test's questions.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct TestForm {
    /// The id of the test.
    pub id: String,
    /// The questions of a new attempt.
    pub current: Vec<String>,
    /// The questions before any was replaced. Up to 346db866, an attempt didn't list its own.
    pub original: Vec<String>,
    /// For each question that the test has or had, what a right answer [gives](StoredAnswer::given).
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

    /// Forgets the attempt that has these questions, so that the next one has today's. The first finished attempt stays
    /// as the first result. Returns whether that worked.
    pub fn restart(&self, store: &impl Store, questions: &[String]) -> bool {
        let first = self.first_result(store, questions);
        // Forgetting comes first, because it makes room in a full store.
        store.forget(&key::test_questions(&self.id));
        for question in self.keys.keys().chain(questions) {
            StoredAnswer::forget(store, &self.id, question);
        }
        first.is_none_or(|first| first.save_as_first(store, &self.id))
    }

    /// Until the test is started again, the first result is that of the current attempt, which has these questions.
    fn first_result(&self, store: &impl Store, questions: &[String]) -> Option<TestResult> {
        TestResult::load_first(store, &self.id)
            .or_else(|| TestResult::of_answers(store, &self.id, questions))
    }

    /// For each question of the first finished attempt, whether its answer is right.
    pub fn first_marks(&self, store: &impl Store) -> Option<Vec<bool>> {
        let mark = |(id, given): &(String, String)| Some(given == self.keys.get(id)?);
        let first = self.first_result(store, &self.attempt(store))?;
        Some(first.answers.iter().filter_map(mark).collect())
    }

    /// What the reader has given for a question in the first attempt, even if that isn't finished.
    pub fn first_answer(&self, store: &impl Store, question: &str) -> Option<String> {
        let Some(first) = TestResult::load_first(store, &self.id) else {
            return Some(StoredAnswer::load(store, &self.id, question)?.given);
        };
        first.answers.into_iter().find(|(id, _)| id == question).map(|(_, given)| given)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::record::{MapStore, save_earlier_beliefs};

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
        assert_eq!(changed.first_marks(&store), None);
        answer(&store, "same", "");
        assert_eq!(changed.first_marks(&store), Some(vec![true, false]));

        changed.restart(&store, &changed.attempt(&store));
        assert_eq!(changed.attempt(&store), ids("newer same"));
        assert_eq!(store.take().into_keys().collect::<Vec<_>>(), [key::first_result("test")]);
    }

    #[test]
    fn the_first_result_outlasts_every_retake() {
        let store = MapStore::default();
        let form = form("new same");
        answer(&store, "old", "wrong");
        answer(&store, "same", "");
        save_earlier_beliefs(&store, "test", &ids("expiry uuid"));

        for _ in 0..2 {
            assert!(form.restart(&store, &form.attempt(&store)));
            assert_eq!(form.first_marks(&store), Some(vec![false, false]));
            answer(&store, "new", "right");
            answer(&store, "same", "right");
            save_earlier_beliefs(&store, "test", &[]);

            assert_eq!(form.first_marks(&store), Some(vec![false, false]));
            assert_eq!(form.first_answer(&store, "old").as_deref(), Some("wrong"));
            assert_eq!(form.first_answer(&store, "new"), None);
            let first = TestResult::load_first(&store, "test").expect("a result");
            assert_eq!(first.earlier_beliefs, ids("expiry uuid"));
        }
    }

    #[test]
    fn an_unfinished_attempt_is_no_result() {
        let store = MapStore::default();
        let form = form("new same");
        answer(&store, "new", "wrong");
        assert_eq!(form.first_answer(&store, "new").as_deref(), Some("wrong"));
        form.restart(&store, &form.current);
        assert!(store.borrow().is_empty());
    }
}
