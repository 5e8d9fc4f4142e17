//! Decides whether one name is another with a slip of the finger in it. Names that count, such as `worker1` and
//! `worker2`, or `pod-a` and `pod-b`, are no slips.

use super::spelling::{is_invisible, to_half_width};

/// From this character on, a sign is a syllable or a word, so one more or less makes another name.
const FIRST_IDEOGRAPH: char = '\u{2e80}';

/// A name as its words and numbers, in lowercase: `workerA-12` is `worker`, `a` and `12`.
#[derive(PartialEq, Eq)]
pub(crate) struct NameParts(Vec<Vec<char>>);

impl NameParts {
    pub(crate) fn of(name: &str) -> Self {
        let mut parts: Vec<Vec<char>> = Vec::new();
        let mut previous = ' ';
        for sign in name.chars().filter(|sign| !is_invisible(*sign)).map(to_half_width) {
            if !is_separator(sign) {
                match parts.last_mut().filter(|_| !begins_part(previous, sign)) {
                    Some(part) => part.push(sign.to_ascii_lowercase()),
                    None => parts.push(vec![sign.to_ascii_lowercase()]),
                }
            }
            previous = sign;
        }
        Self(parts)
    }

    /// Whether the names differ only in their separators, or by a slip in one word.
    pub(crate) fn is_slip_of(&self, other: &Self) -> bool {
        if self.0.len() != other.0.len() {
            return false;
        }
        let mut different = self.0.iter().zip(&other.0).filter(|(own, theirs)| own != theirs);
        match (different.next(), different.next()) {
            (None, _) => true,
            (Some((own, theirs)), None) => is_slip(own, theirs),
            (Some(_), Some(_)) => false,
        }
    }

    /// Whether the names differ in one sign, and don't just count: `worker` and `worker1`, or `结点1` and `节点1`.
    pub(crate) fn is_near(&self, other: &Self) -> bool {
        let (own, theirs) = (self.0.concat(), other.0.concat());
        let is_counting = self.0.len() == other.0.len() && self.is_sibling_of(other);
        let (removed, added) = difference(&own, &theirs);
        removed.len() <= 1 && added.len() <= 1 && own.len().min(theirs.len()) >= 3 && !is_counting
    }

    /// Whether the names have the same words, whatever their numbers and single letters: `worker1` and `worker2`.
    pub(crate) fn is_sibling_of(&self, other: &Self) -> bool {
        self.words().eq(other.words())
    }

    fn words(&self) -> impl Iterator<Item = &Vec<char>> {
        self.0.iter().filter(|part| part.len() > 1 && !is_number(part))
    }
}

fn is_separator(sign: char) -> bool {
    matches!(sign, ' ' | '-' | '_')
}

fn begins_part(previous: char, sign: char) -> bool {
    is_separator(previous)
        || previous.is_ascii_digit() != sign.is_ascii_digit()
        || sign.is_ascii_uppercase() && !previous.is_ascii_uppercase()
}

fn is_number(part: &[char]) -> bool {
    part.first().is_some_and(char::is_ascii_digit)
}

/// Whether two letters are swapped, or one is added or changed. Short words have too many such neighbours.
fn is_slip(one: &[char], other: &[char]) -> bool {
    if is_number(one) || is_number(other) {
        return false;
    }
    let length = one.len().max(other.len());
    match difference(one, other) {
        ([a, b], [c, d]) => a == d && b == c && length >= 3,
        ([added], []) | ([], [added]) => *added < FIRST_IDEOGRAPH && length >= 4,
        ([a], [b]) => {
            let is_last = one.last() != other.last();
            let is_counting = is_last && is_counting_letter(*a) && is_counting_letter(*b);
            // Another first letter mostly makes another word: `reader` and `leader`.
            let is_first = one.first() != other.first();
            *a.max(b) < FIRST_IDEOGRAPH && length >= 4 && !is_first && !is_counting
        }
        _ => false,
    }
}

/// What's left of both words without their common beginning and end.
fn difference<'w>(one: &'w [char], other: &'w [char]) -> (&'w [char], &'w [char]) {
    let start = one.iter().zip(other).take_while(|(a, b)| a == b).count();
    let backward = one[start..].iter().rev().zip(other[start..].iter().rev());
    let end = backward.take_while(|(a, b)| a == b).count();
    (&one[start..one.len() - end], &other[start..other.len() - end])
}

/// The letters that number things, as in `nodea` and `nodeb`.
fn is_counting_letter(letter: char) -> bool {
    matches!(letter, 'a'..='f' | 'x'..='z')
}
