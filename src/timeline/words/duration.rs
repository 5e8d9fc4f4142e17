//! Reads a length of time as people write it: `90s`, `1 min 30 sec`, `1,5s`, `1分30秒`.

use super::{
    spelling::{find_keyword, fold},
    typos::closest_match,
};
use crate::time::{Ms, MsError};

/// The words for each unit, from the longest unit to the shortest. The first word is the plain one.
const UNITS: [&[&str]; 4] = [
    &["h", "hr", "hour", "时", "小时", "个小时", "小時"],
    &["m", "min", "minute", "分", "分钟", "分鐘"],
    &["s", "sec", "second", "秒", "秒钟", "秒鐘"],
    &["ms", "msec", "milli", "millisecond", "毫秒"],
];

/// Whether the word is meant as a unit, even a mistyped one or one that timelines don't have. The fix for a missing
/// unit would turn `2 days` into `2s`.
pub(crate) fn is_like_a_unit(word: &str) -> bool {
    let others = [
        "seconds",
        "minutes",
        "hours",
        "days",
        "day",
        "d",
        "weeks",
        "us",
        "microseconds",
        "天",
        "微秒",
    ];
    split_unit(&fold(word)).is_some() || closest_match(word, &others).is_some()
}

/// The place in [`UNITS`] of the unit at the start of a folded text, and what follows the unit.
fn split_unit(text: &str) -> Option<(usize, &str)> {
    let (word, rest) = text.split_at(text.find(is_number_char).unwrap_or(text.len()));
    // `ms` isn't the plural of `m`, and `m` isn't its singular.
    let names_unit =
        |words: &&[&str]| words[0] == word || find_keyword(word, &words[1..]).is_some();
    Some((UNITS.iter().position(names_unit)?, rest))
}

/// Whether a time begins with its hours or its minutes.
pub(crate) fn starts_with_minutes(time: &str) -> bool {
    split_unit(normalize_number(time).trim_start_matches(is_number_char))
        .is_some_and(|(place, _)| place < 2)
}

fn is_number_char(c: char) -> bool {
    matches!(c, '0'..='9' | '.' | ',')
}

/// Folds a number or a time, and removes its spaces. Those between digits stay: `1 5s` isn't `15s`.
pub(crate) fn normalize_number(text: &str) -> String {
    let mut squeezed = String::new();
    for part in fold(text).split_whitespace() {
        if squeezed.ends_with(is_number_char) && part.starts_with(is_number_char) {
            squeezed.push(' ');
        }
        squeezed += part;
    }
    squeezed
}

/// Whether a comma could separate thousands as well as decimals, as in `1,500s`.
pub(crate) fn has_ambiguous_comma(text: &str) -> bool {
    text.split_once(',').is_some_and(|(whole, rest)| {
        whole != "0" && rest.bytes().take_while(u8::is_ascii_digit).count() == 3
    })
}

/// A time in hours, minutes and seconds, as people say it. [`Ms`] itself prints only seconds.
///
/// ```
/// use fencelab::{time::Ms, timeline::spell_time};
/// assert_eq!(spell_time(Ms(330_000)), "5m30s");
/// ```
#[must_use]
pub fn spell_time(time: Ms) -> String {
    if time < Ms(60_000) || time == Ms::FOREVER {
        return time.to_string();
    }
    let hours = time.0 / 3_600_000;
    let minutes = time.0 / 60_000 % 60;
    let rest = time.0 % 60_000;
    let parts = [
        (hours, format!("{hours}h")),
        (minutes, format!("{minutes}m")),
        (rest, Ms(rest).to_string()),
    ];
    parts.into_iter().filter(|(number, _)| *number > 0).map(|(_, text)| text).collect()
}

/// Parses a time in any spelling that a timeline can have. [`Ms`] itself parses only the plain one.
///
/// ```
/// use fencelab::{time::Ms, timeline::parse_time};
/// assert_eq!(parse_time("1 min 30 sec"), Ok(Ms(90_000)));
/// ```
///
/// # Errors
/// If it isn't a time, could be two different ones (`1,500s`), or is longer than a day.
pub fn parse_time(text: &str) -> Result<Ms, MsError> {
    read_time(text).map(|(time, _)| time)
}

/// The time and its plain spelling.
pub(crate) fn read_time(text: &str) -> Result<(Ms, String), MsError> {
    if let Ok(time) = text.parse() {
        return Ok((time, text.to_owned()));
    }

    let text = normalize_number(text);
    let mut rest = &*text;
    let mut total = 0;
    let mut longest = 0;
    loop {
        let (number, after) =
            rest.split_at(rest.find(|c| !is_number_char(c)).unwrap_or(rest.len()));
        let is_first = rest.len() == text.len();
        if has_ambiguous_comma(number) {
            return Err(MsError::BadNumber);
        }
        if is_first && after.is_empty() {
            return Err(MsError::NoUnit);
        }
        // Each unit is shorter than the one before: `1s 2s` is two times.
        let (place, after) =
            split_unit(after).filter(|(place, _)| *place >= longest).ok_or(MsError::BadUnit)?;
        let zero = if number.starts_with('.') { "0" } else { "" };
        let part = format!("{zero}{}{}", number.replace(',', "."), UNITS[place][0]);
        total += part.parse::<Ms>()?.0;
        if total > Ms::MAX.0 {
            return Err(MsError::TooLong);
        }
        if after.is_empty() {
            return Ok((Ms(total), if is_first { part } else { Ms(total).to_string() }));
        }
        rest = after;
        longest = place + 1;
    }
}
