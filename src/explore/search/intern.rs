//! Numbers for values: equal values have equal numbers, so that states can be compared as numbers.

use hashbrown::{HashMap, HashTable};
use std::{
    hash::{BuildHasherDefault, Hash, Hasher},
    ops::Index,
};

/// About how much memory a field of an interned value takes, with its share of allocations and of the table.
const BYTES_PER_FIELD: usize = 14;

/// A map whose keys are numbers. Its order never matters.
pub(crate) type NumberMap<K, V> = HashMap<K, V, BuildHasherDefault<Mix>>;

/// Mixes the bits of numbers, and counts them to estimate memory. Keys are compared whole, so a bad mix is slow, but never wrong.
#[derive(Default)]
pub(crate) struct Mix {
    bits: u64,
    count: usize,
}

impl Hasher for Mix {
    fn finish(&self) -> u64 {
        // The best bits of a product are at the top.
        self.bits ^ (self.bits >> 32)
    }

    fn write(&mut self, bytes: &[u8]) {
        bytes.iter().for_each(|byte| self.write_u64(u64::from(*byte)));
    }

    fn write_u32(&mut self, number: u32) {
        self.write_u64(u64::from(number));
    }

    fn write_usize(&mut self, number: usize) {
        self.write_u64(number as u64);
    }

    fn write_u64(&mut self, number: u64) {
        // No wider product: browsers have no instruction for one.
        self.bits = (self.bits.rotate_left(23) ^ number).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        self.count += 1;
    }
}

pub(super) fn hash(words: &[u32]) -> u64 {
    let mut mix = Mix::default();
    words.iter().for_each(|word| mix.write_u32(*word));
    mix.finish()
}

/// All values that have occurred, by number.
pub(crate) struct Interned<T> {
    numbers: HashTable<(u64, u32)>,
    values: Vec<T>,
    /// About how much memory they take.
    pub(crate) bytes: usize,
}

impl<T> Default for Interned<T> {
    fn default() -> Self {
        Self { numbers: HashTable::new(), values: Vec::new(), bytes: 0 }
    }
}

impl<T: Eq + Hash> Interned<T> {
    /// The number of this value. A new value gets the next one.
    pub(crate) fn number(&mut self, value: T) -> u32 {
        let mut mix = Mix::default();
        value.hash(&mut mix);
        let is_it = |it: &(u64, u32)| it.0 == mix.finish() && self[it.1] == value;
        if let Some((_, number)) = self.numbers.find(mix.finish(), is_it) {
            return *number;
        }
        let number = u32::try_from(self.values.len()).unwrap_or(u32::MAX);
        self.numbers.insert_unique(mix.finish(), (mix.finish(), number), |it| it.0);
        self.values.push(value);
        // The hash has visited every field, however deep.
        self.bytes += size_of::<T>() + BYTES_PER_FIELD * mix.count;
        number
    }
}

impl<T> Index<u32> for Interned<T> {
    type Output = T;

    fn index(&self, number: u32) -> &T {
        &self.values[number as usize]
    }
}
