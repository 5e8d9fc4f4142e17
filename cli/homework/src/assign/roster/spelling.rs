//! Brings names into one spelling, so that `José Müller` is found in `MUELLER_jose.sql`.

use crate::words::{self, is_chinese};
use std::{collections::BTreeSet, ops::Range};
use unicode_normalization::UnicodeNormalization;

/// Letters that Unicode doesn't take apart, as they're typed without their keyboard.
const PLAIN_LETTERS: [(char, &str); 7] =
    [('ß', "ss"), ('æ', "ae"), ('œ', "oe"), ('ø', "o"), ('ł', "l"), ('đ', "d"), ('ı', "i")];

/// In small letters, without accents, apostrophes and full-width forms.
pub fn folded(text: &str) -> String {
    let decomposed = text.nfkd().collect::<String>().to_lowercase();
    let is_dropped =
        |sign| matches!(sign, '\u{300}'..='\u{36f}' | '\u{3099}' | '\u{309a}' | '\'' | '’');
    let mut plain = decomposed.replace(is_dropped, "");
    for (letter, spelling) in PLAIN_LETTERS {
        plain = plain.replace(letter, spelling);
    }
    plain
}

/// A name as files may have it: also without an initial, and with `ue` for `ü`.
pub fn spellings(name: &str) -> BTreeSet<String> {
    let lower = words::composed(name).to_lowercase();
    let without_umlauts = lower.replace('ä', "ae").replace('ö', "oe").replace('ü', "ue");
    let mut all = BTreeSet::from([folded(name), folded(&without_umlauts)]);
    for spelling in all.clone() {
        let mut parts = words::split(&spelling);
        parts.retain(|part| part.len() > 1);
        if parts.len() > 1 {
            all.insert(parts.join(" "));
        }
    }
    all
}

pub fn is_in_word(sign: char) -> bool {
    sign.is_alphanumeric() && !is_chinese(sign)
}

/// Where each run of letters, each run of digits and each Chinese character is.
pub fn atoms(text: &str) -> Vec<Range<usize>> {
    let mut atoms: Vec<Range<usize>> = Vec::new();
    let mut previous = ' ';
    for (at, sign) in text.char_indices() {
        let end = at + sign.len_utf8();
        let goes_on =
            is_in_word(sign) && is_in_word(previous) && sign.is_numeric() == previous.is_numeric();
        match atoms.last_mut() {
            Some(atom) if goes_on => atom.end = end,
            _ if sign.is_alphanumeric() => atoms.push(at..end),
            _ => {}
        }
        previous = sign;
    }
    atoms
}
