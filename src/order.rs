//! Sorting functions that releases have exported. New code calls `sort_by_key` and `dedup_by_key`.

/// Sorts by a key. Items with equal keys keep their order.
#[allow(clippy::ptr_arg, reason = "the signature is released")]
pub fn by_key<T>(things: &mut Vec<T>, key: impl Fn(&T) -> u64) {
    things.sort_by_key(key);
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
