//! Recognizes other systems' words for a token.

use crate::timeline::words::find_keyword;

/// What other systems call a token.
const TOKEN_WORDS: [&str; 26] = [
    "epoch",
    "term",
    "generation",
    "gen",
    "revision",
    "rev",
    "modrevision",
    "createrevision",
    "zxid",
    "czxid",
    "sequencer",
    "sequence",
    "seq",
    "seqno",
    "fence",
    "fencing",
    "fencingtoken",
    "ballot",
    "version",
    "resourceversion",
    "lockindex",
    "令牌",
    "栅栏令牌",
    "任期",
    "纪元",
    "版本号",
];

/// Words that may go with those, as in `fencing token` or `leader_epoch`.
const TOKEN_QUALIFIERS: [&str; 6] = ["token", "number", "id", "leader", "mod", "create"];

/// Whether this is another system's name for a token, in one word or in several.
pub(super) fn means_token(phrase: &str) -> bool {
    let words = phrase.split([' ', '-', '_']).filter(|word| !word.is_empty());
    let mut nouns = words.filter(|word| find_keyword(word, &TOKEN_QUALIFIERS).is_none());
    let Some(first) = nouns.next() else { return false };
    // In `epochs sequence from 1`, the second word is the language's own.
    find_keyword(first, &TOKEN_WORDS).is_some()
        && nouns.all(|word| find_keyword(word, &TOKEN_WORDS).is_some_and(|noun| noun != "sequence"))
}
