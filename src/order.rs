//! Sorts by numeric keys, with one copy of the sorting algorithm for all types.
//!
//! Sorting each type directly would add another copy to what the browser downloads, 2 kB each time.

use std::collections::BinaryHeap;

/// Sorts by a key. Items with equal keys keep their order.
pub fn by_key<T>(things: &mut Vec<T>, key: impl Fn(&T) -> u64) {
    let mut keys: Vec<(u64, usize)> =
        things.iter().enumerate().map(|(place, thing)| (key(thing), place)).collect();
    if keys.is_sorted() {
        return;
    }
    keys = sorted(keys);
    let mut old: Vec<Option<T>> = std::mem::take(things).into_iter().map(Some).collect();
    things.extend(keys.iter().filter_map(|(_, place)| old.get_mut(*place)?.take()));
}

/// Sorts by a key and keeps one item per key.
pub fn unique<T>(things: &mut Vec<T>, key: impl Fn(&T) -> u64) {
    by_key(things, &key);
    things.dedup_by_key(|thing| key(thing));
}

/// Combines two keys into one that sorts by `first`, then by `second`.
#[must_use]
pub fn pair(first: u32, second: u32) -> u64 {
    u64::from(first) << 32 | u64::from(second)
}

/// A heap is a bit slower than the standard library's sort, and 3 kB smaller.
#[inline(never)]
fn sorted(keys: Vec<(u64, usize)>) -> Vec<(u64, usize)> {
    BinaryHeap::from(keys).into_sorted_vec()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn equal_keys_keep_their_order() {
        let mut words = vec!["bb", "a", "cc", "d", ""];
        by_key(&mut words, |word| word.len() as u64);
        assert_eq!(words, ["", "a", "d", "bb", "cc"]);
        unique(&mut words, |word| word.len() as u64);
        assert_eq!(words, ["", "a", "bb"]);
        assert!(pair(1, 0) > pair(0, u32::MAX));
    }
}
