//! Lists students or files in a sentence.

use fencelab::{say, wording::Lang};

/// How many a sentence names.
const NAMES_MAX: usize = 10;

/// The first few, and how many more there are.
pub fn first_few(all: &[String], lang: Lang) -> String {
    let first = all[..all.len().min(NAMES_MAX)].join(&say!(lang, zh: "、", en: ", "));
    match all.len().saturating_sub(NAMES_MAX) {
        0 => first,
        more => say!(lang, zh: "{first}，还有{more}份", en: "{first} and {more} more"),
    }
}
