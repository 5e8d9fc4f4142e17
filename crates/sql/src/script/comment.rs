//! The comments that mean something, and their misspellings. `worker` reads a worker's line.

use std::time::Duration;
use strsim::osa_distance;

pub(crate) const WORKER: &str = "worker";
pub(crate) const RESULT: &str = "result";
pub(crate) const NEVER: &str = "never";
pub(crate) const NO_LOCK: &str = "no lock";
pub(crate) const ZERO_ROWS: &str = "0 rows is fine";
pub(crate) const TAKES_LOCK: &str = "takes the lock";
pub(crate) const ENDS_JOB: &str = "ends the job";
const LONGEST_PAUSE: &str = "longest pause";

/// Words that are one slip away from ours, and that a remark may well mean, as in `-- no clock`.
const OTHER_WORDS: [&str; 10] =
    ["block", "clock", "ever", "flock", "luck", "makes", "newer", "now", "sends", "worked"];

/// The spellings of each unit of time, and its milliseconds.
const UNITS: [(&[&str], u32); 5] = [
    (&["ms", "millisecond", "milliseconds", "毫秒"], 1),
    (&["s", "sec", "secs", "second", "seconds", "秒"], 1_000),
    (&["m", "min", "mins", "minute", "minutes", "分钟"], 60_000),
    (&["h", "hour", "hours", "小时"], 3_600_000),
    (&["d", "day", "days", "天"], 86_400_000),
];

/// Whether a comment is these words, and nothing else.
pub(crate) fn is_comment(comment: &str, words: &str) -> bool {
    comment.split_whitespace().map(str::to_lowercase).eq(words.split(' '))
}

/// Which of `candidates` a comment differs from only in punctuation, an article or a plural.
pub(crate) fn near_comment(comment: &str, candidates: &[&'static str]) -> Option<&'static str> {
    let written = stems(comment);
    candidates.iter().copied().find(|words| stems(words) == written)
}

/// Whether at most one letter is added, missing or changed, or two are swapped.
pub(crate) fn is_within_one_slip(written: &str, meant: &str) -> bool {
    osa_distance(written, meant) <= 1
}

/// Whether a text is `meant` with one slip, which doesn't make another word or number of it.
pub(crate) fn is_misspelling(text: &str, meant: &str) -> bool {
    let written = words_of(text);
    let says_something_else = written.iter().any(|word| {
        OTHER_WORDS.contains(&word.as_str()) || word.parse().is_ok_and(|number: u64| number > 0)
    });
    if says_something_else || stems(text) == stems(meant) {
        return false;
    }
    is_within_one_slip(&written.concat(), &words_of(meant).concat())
        || is_within_one_slip(&stems(text), &stems(meant))
}

/// The special comment that this one misspells, among those that mean the same wherever they stand.
pub(crate) fn misspelt_comment(comment: &str) -> Option<&'static str> {
    let length_start = comment.find(|sign: char| sign.is_ascii_digit());
    if length_start.is_some_and(|start| is_misspelling(&comment[..start], LONGEST_PAUSE)) {
        return Some(LONGEST_PAUSE);
    }
    let mut candidates = [NO_LOCK, ZERO_ROWS, TAKES_LOCK, ENDS_JOB].into_iter();
    candidates.find(|words| is_misspelling(comment, words))
}

/// In small letters.
fn words_of(text: &str) -> Vec<String> {
    let words = text.split(|sign: char| !sign.is_alphanumeric());
    words.filter(|word| !word.is_empty()).map(str::to_lowercase).collect()
}

fn stems(text: &str) -> String {
    let words = words_of(text);
    let without_article = words.iter().filter(|word| !["a", "the"].contains(&word.as_str()));
    without_article.map(|word| word.trim_end_matches('s')).collect()
}

/// What follows `-- longest pause`, if the comment begins so.
pub(crate) fn after_longest_pause(comment: &str) -> Option<String> {
    let words = comment.split_whitespace().collect::<Vec<_>>().join(" ").to_lowercase();
    let rest = words.strip_prefix(LONGEST_PAUSE)?;
    Some(rest.trim_start_matches([' ', ':', '：', '=']).to_owned())
}

/// `10m`, `1.5 h` or `30 seconds`. `None` unless it's longer than 0.
pub(crate) fn duration(text: &str) -> Option<Duration> {
    let unit_start = text.find(|sign: char| !sign.is_ascii_digit() && sign != '.')?;
    let (number, unit) = text.split_at(unit_start);
    let (_, milliseconds) = UNITS.iter().find(|(names, _)| names.contains(&unit.trim()))?;
    let seconds = number.parse::<f64>().ok()? * f64::from(*milliseconds) / 1000.0;
    Duration::try_from_secs_f64(seconds).ok().filter(|length| length.as_millis() > 0)
}
