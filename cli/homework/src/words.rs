//! The words of a name, and which of them say who somebody is.

use std::collections::BTreeSet;
use unicode_normalization::UnicodeNormalization;

pub const SEPARATORS: [char; 10] = ['-', '_', ' ', '+', '－', '.', '(', ')', '（', '）'];

/// These say what a file is. A small number may follow: `hw1`.
const ABOUT_FILES: &str = "answer assignment class copy draft ex exercise final first fix fixed \
    group homework hw lab late new notes old one part q question readme report right screenshot \
    second solution student submission submissions task team two v version wrong \
    作业 实验 答案 截图 副本 说明 报告 代码 修改 最终版 班 组 第 学生";

pub fn is_number(word: &str) -> bool {
    !word.is_empty() && word.bytes().all(|byte| byte.is_ascii_digit())
}

pub fn digits(word: &str) -> usize {
    word.bytes().filter(u8::is_ascii_digit).count()
}

/// `20261005`, perhaps with the time.
pub fn is_date(word: &str) -> bool {
    let day = word.get(..8).filter(|_| [8, 14].contains(&word.len()));
    let date: u32 = day.and_then(|day| day.parse().ok()).unwrap_or(0);
    (2000..2100).contains(&(date / 10_000))
        && (1..=12).contains(&(date / 100 % 100))
        && (1..=31).contains(&(date % 100))
}

/// Chinese needs no separator beside a number.
pub fn split(name: &str) -> Vec<&str> {
    let mut words = Vec::new();
    for mut rest in name.split(|sign: char| !sign.is_alphanumeric()) {
        while let Some(first) = rest.chars().next() {
            let end = rest.find(|letter| is_chinese(letter) != is_chinese(first));
            let (word, after) = rest.split_at(end.unwrap_or(rest.len()));
            words.push(word);
            rest = after;
        }
    }
    words
}

pub fn is_chinese(letter: char) -> bool {
    ('\u{4e00}'..='\u{9fff}').contains(&letter)
}

/// Whether a word is a date, or says what a file is.
pub fn is_impersonal(word: &str) -> bool {
    let letters = word.trim_end_matches(|sign: char| sign.is_ascii_digit()).to_lowercase();
    let is_homework = word.starts_with('第') && word.ends_with("作业");
    is_date(word)
        || is_homework
        || digits(word) < 3 && ABOUT_FILES.split(' ').any(|known| known == letters)
}

/// Brightspace adds the time of handing in: ` - Oct 5, 2026 214 PM`, and perhaps the file's own name. Browsers and file
/// managers number a second file of the same name.
pub fn without_ending(stem: &str) -> &str {
    let mut dashes = stem.match_indices(" - ").map(|(at, dash)| (at, &stem[at + dash.len()..]));
    let time = dashes.find(|(_, rest)| {
        let part = rest.split(" - ").next().unwrap_or_default();
        part.ends_with(" AM") || part.ends_with(" PM")
    });
    if let Some((at, _)) = time {
        return &stem[..at];
    }
    match stem.rsplit_once(['(', '（']) {
        Some((first, rest)) if rest.len() < 6 && is_number(rest.trim_end_matches([')', '）'])) => {
            first
        }
        _ => stem,
    }
}

/// The words that could tell one student from another, in small letters.
pub fn personal(name: &str) -> BTreeSet<String> {
    let mut words = split(without_ending(name));
    words.retain(|word| !is_impersonal(word));
    // `ana_2` is Ana's second file, but `Team 2` is a team.
    if words.iter().any(|word| word.contains(char::is_alphabetic)) {
        words.retain(|word| word.len() > 1 || !is_number(word));
    }
    words.into_iter().map(str::to_lowercase).collect()
}

/// Whether one name has all words of the other.
pub fn overlap(one: &BTreeSet<String>, other: &BTreeSet<String>) -> bool {
    !one.is_empty() && !other.is_empty() && (one.is_subset(other) || other.is_subset(one))
}

/// Whether two spellings can be of one name. Platforms drop its signs, and Canvas its spaces, too.
pub fn is_same_name(one: &str, other: &str) -> bool {
    overlap(&name_words(one), &name_words(other)) || sorted_letters(one) == sorted_letters(other)
}

pub fn name_words(name: &str) -> BTreeSet<String> {
    split(&plain_name(name)).into_iter().map(str::to_owned).collect()
}

/// What `Ana Ruiz` and `ruizana` have in common.
pub fn sorted_letters(name: &str) -> String {
    let mut letters: Vec<char> = split(&plain_name(name)).concat().chars().collect();
    letters.sort_unstable();
    letters.into_iter().collect()
}

fn plain_name(name: &str) -> String {
    composed(name).replace(['\'', '’'], "").to_lowercase()
}

/// macOS may unpack `é` as `e` and an accent.
pub fn composed(name: &str) -> String {
    name.nfc().collect()
}
