//! The comments that mean something, apart from a worker's line.

use std::time::Duration;

pub(crate) const RESULT: &str = "result";
pub(crate) const NEVER: &str = "never";
pub(crate) const NO_LOCK: &str = "no lock";
pub(crate) const ZERO_ROWS: &str = "0 rows is fine";
pub(crate) const TAKES_LOCK: &str = "takes the lock";
pub(crate) const ENDS_JOB: &str = "ends the job";
const LONGEST_PAUSE: &str = "longest pause";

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

fn stems(text: &str) -> String {
    let text = text.to_lowercase();
    let words = text.split(|sign: char| !sign.is_alphanumeric());
    let without_article = words.filter(|word| !["a", "the"].contains(word));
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
