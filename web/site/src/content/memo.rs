//! Remembers results that take the explorer or hundreds of runs to find. Lessons are read again after each saved change, and
//! most of them are as before.

use std::{
    collections::BTreeMap,
    fmt::Debug,
    sync::{Mutex, MutexGuard, PoisonError},
};

/// The results of one function, for as long as the program runs.
pub struct Memo<T>(Mutex<BTreeMap<String, T>>);

impl<T: Clone> Memo<T> {
    pub const fn new() -> Self {
        Self(Mutex::new(BTreeMap::new()))
    }

    /// The result of `compute`, which may depend on nothing but `inputs`.
    pub fn get(&self, inputs: &impl Debug, compute: impl FnOnce() -> T) -> T {
        let key = format!("{inputs:?}");
        if let Some(result) = self.results().get(&key) {
            return result.clone();
        }
        // Without the lock, so that other threads needn't wait.
        let result = compute();
        self.results().insert(key, result.clone());
        result
    }

    fn results(&self) -> MutexGuard<'_, BTreeMap<String, T>> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::Memo;

    #[test]
    fn a_result_is_computed_again_only_for_other_inputs() {
        let memo = Memo::new();
        assert_eq!(memo.get(&("a", "b"), || 1), 1);
        assert_eq!(memo.get(&("a", "b"), || 2), 1);
        assert_eq!(memo.get(&("ab", ""), || 3), 3);
    }
}
