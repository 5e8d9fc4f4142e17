//! Reads a time of day as release 334499e7 did, with its mistakes, for the checksums in `stamp_v1.rs`.

use super::spelling::atoms;
use crate::words::is_number;

const FILLERS: &str = "年 月 日 t at de um à st nd rd th";

/// The seconds since midnight that the release read in the text after a date.
pub fn seconds(text: &str) -> Option<i64> {
    let mut words: Vec<&str> = atoms(text).into_iter().map(|atom| &text[atom]).collect();
    words.retain(|word| !FILLERS.split(' ').any(|filler| filler == *word));
    let (in_chinese, words) = match &words[..] {
        ["上", "午", rest @ ..] => (Some("am"), rest),
        ["下", "午", rest @ ..] => (Some("pm"), rest),
        all => (None, all),
    };

    let count = words.iter().take(3).take_while(|word| is_number(word)).count();
    let half = in_chinese.or(words.get(count).copied().filter(|word| ["am", "pm"].contains(word)));
    let digits = match words[..count] {
        [all, ..] if all.len() == 6 => all.to_owned(),
        [all, ..] if all.len() == 4 || all.len() == 3 && half.is_some() => format!("{all:0>4}00"),
        [hour, minute, second] if second.len() == 2 => format!("{hour:0>2}{minute:0>2}{second}"),
        [hour, minute, ..] => format!("{hour:0>2}{minute:0>2}00"),
        _ => return None,
    };

    let number: i64 = digits.parse().ok().filter(|_| digits.len() == 6)?;
    let hour = match half {
        Some("am") => number / 10_000 % 12,
        Some(_) => number / 10_000 % 12 + 12,
        None => number / 10_000,
    };
    let minute = number / 100 % 100;
    (hour < 24 && minute < 60).then_some(hour * 3600 + minute * 60 + number % 100)
}
