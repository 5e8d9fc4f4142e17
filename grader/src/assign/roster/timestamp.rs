//! Reads the time of handing in from a file's name or a cell, to tell which attempt is the latest.

use super::spelling::atoms;
use crate::words::{is_date, is_number};

/// How each month begins, in English, German, French, Spanish, Portuguese, Italian and Dutch.
const MONTHS: [&str; 12] = [
    "jan ene gen",
    "feb fév fev",
    "mar mär mrz maa",
    "apr avr abr",
    "may mai mag mei",
    "jun juin giu",
    "jul juil lug",
    "aug aoû ago",
    "sep set",
    "oct okt out ott",
    "nov",
    "dec dez déc dic",
];

/// These stand between the parts of a time, and say nothing.
const FILLERS: &str = "年 月 日 t at de um à st nd rd th";

/// Year, month and day.
type Date = [u32; 3];

/// Hour, minute and second.
type Clock = [u32; 3];

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Timestamp {
    /// `10/5/2026` with the month first, and with the day first. `None` where that's no date.
    readings: [Option<Date>; 2],
    clock: Option<Clock>,
}

impl Timestamp {
    /// The first time in these texts. `20261005` may be an id, so it counts only if there's no other.
    pub fn find(texts: &[&str]) -> Option<Self> {
        let texts: Vec<String> = texts.iter().map(|text| text.to_lowercase()).collect();
        let all: Vec<Vec<&str>> = texts.iter().map(|text| words(text)).collect();
        let mut places = all.iter().flat_map(|words| (0..words.len()).map(|start| &words[start..]));
        let found = places.clone().find_map(separated);
        found
            .or_else(|| places.find_map(compact))
            .or_else(|| all.iter().find_map(|words| month(words)))
    }

    /// Whether it's later, however the two dates are read.
    pub fn is_after(self, other: Self) -> bool {
        let is_later_that_day = self.clock.zip(other.clock).is_some_and(|(own, its)| own > its);
        let pairs = self.readings.into_iter().zip(other.readings);
        let dates: Vec<(Date, Date)> = pairs.filter_map(|(own, its)| own.zip(its)).collect();
        !dates.is_empty()
            && dates.iter().all(|(own, its)| own > its || own == its && is_later_that_day)
    }
}

/// Runs of letters and of digits. A colon after a number stays as a word, so that the clock in
/// `2. lokakuuta 2026 09:14` isn't taken for the 14th of September.
fn words(text: &str) -> Vec<&str> {
    let mut words = Vec::new();
    for atom in atoms(text) {
        let word = &text[atom.clone()];
        let after = &text[atom.end..];
        if !FILLERS.split(' ').any(|filler| filler == word) {
            words.push(word);
        }
        if is_number(word) && after.starts_with(':') {
            words.push(":");
        }
    }
    words
}

/// `2026-10-05`, `Oct 5, 2026`, `5 October 2026` or `10/5/2026`, and then perhaps the clock.
fn separated(words: &[&str]) -> Option<Timestamp> {
    let [first, second, third, rest @ ..] = words else { return None };
    let readings = if first.len() == 4 && is_number(first) {
        [date(first, second, third); 2]
    } else if is_number(first) && is_number(second) {
        // Two digits are a year only in front of a clock: `10/5/26 9:14`.
        let is_short_year = third.len() == 2 && rest.get(1) == Some(&":");
        let year = if is_short_year { format!("20{third}") } else { (*third).to_owned() };
        [date(&year, first, second), date(&year, second, first)]
    } else {
        [date(third, first, second).or(date(third, second, first)); 2]
    };
    readings.iter().any(Option::is_some).then(|| Timestamp { readings, clock: clock(rest) })
}

/// `20261005` or `20261005211402`.
fn compact(words: &[&str]) -> Option<Timestamp> {
    let word = words.first().filter(|word| is_number(word) && is_date(word))?;
    let date = date(&word[..4], &word[4..6], &word[6..8]);
    let clock = if word.len() > 8 { clock(&[&word[8..]]) } else { clock(&words[1..]) };
    Some(Timestamp { readings: [date; 2], clock })
}

/// WeChat saves files in a folder for each month: `2026-10`.
fn month(words: &[&str]) -> Option<Timestamp> {
    let [year, month] = words else { return None };
    Some(Timestamp { readings: [Some(date(year, month, "1")?); 2], clock: None })
}

fn date(year: &str, month: &str, day: &str) -> Option<Date> {
    let named =
        (1..).zip(MONTHS).find(|(_, names)| names.split(' ').any(|name| month.starts_with(name)));
    let month = named.map(|(number, _)| number).or(month.parse().ok())?;
    let date = [year.parse().ok()?, month, day.parse().ok()?];
    let is_valid = (2000..2100).contains(&date[0])
        && (1..=12).contains(&date[1])
        && (1..=31).contains(&date[2]);
    is_valid.then_some(date)
}

/// `21-14-02`, `211402`, `9:14 PM`, `下午9:14`, or Brightspace's `214 PM`.
fn clock(words: &[&str]) -> Option<Clock> {
    let words: Vec<&str> = words.iter().copied().filter(|word| *word != ":").collect();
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
    let number: u32 = digits.parse().ok().filter(|_| digits.len() == 6)?;
    let hour = match half {
        Some("am") => number / 10_000 % 12,
        Some(_) => number / 10_000 % 12 + 12,
        None => number / 10_000,
    };
    let minute = number / 100 % 100;
    (hour < 24 && minute < 60).then_some([hour, minute, number % 100])
}

#[cfg(test)]
mod tests {
    use super::*;

    fn times(pair: [&str; 2]) -> [Timestamp; 2] {
        pair.map(|text| Timestamp::find(&[text]).expect(text))
    }

    #[test]
    fn the_later_time_is_found_in_each_platforms_spelling() {
        for pair in [
            [
                "20260105_attempt_2026-10-05-09-58-30_2.sql",
                "20260105_attempt_2026-10-05-23-00-11.txt",
            ],
            ["881 - Ana - Oct 5, 2026 1159 AM", "881 - Ana - Oct 5, 2026 214 PM"],
            ["Sep 30, 2026 1205 AM", "Sep 30, 2026 105 AM"],
            ["30. September 2026 21:00", "2. Oktober 2026 09:14"],
            ["Sept 30th, 2026", "Oct 1, 2026"],
            ["Sunday, 27 December 2026, 11:20 AM", "Sunday, 27 December 2026, 1:05 PM"],
            ["2026/9/30 9:14:02", "2026/10/1 8:00:00"],
            ["2026年10月5日 上午11:00", "2026年10月5日 下午1:00"],
            ["2026-10-05T09:00:00Z", "2026-10-05T10:00:00Z"],
            ["10/5/2026 9:00", "10/6/2026 8:00"],
            ["10/5/26 10:10:00", "10/5/26 11:10:00"],
            ["30.09.2026 9:00", "01.10.2026 8:00"],
            ["张三20261005.sql", "张三20261006083000.sql"],
        ] {
            let [earlier, later] = times(pair);
            assert!(later.is_after(earlier) && !earlier.is_after(later), "{pair:?}");
        }
    }

    #[test]
    fn an_order_that_is_unclear_is_none() {
        for pair in [["10/11/2026", "11/10/2026"], ["2026-10-05", "2026-10-05 21:14"]] {
            let [one, other] = times(pair);
            assert!(!one.is_after(other) && !other.is_after(one), "{pair:?}");
        }
        assert_eq!(Timestamp::find(&["2026001_hw_3_1.sql"]), None);
        assert_eq!(Timestamp::find(&["2. lokakuuta 2026 09:14"]), None);
        assert_eq!(Timestamp::find(&["20260103", "2026-10-05"]), Timestamp::find(&["2026-10-05"]));
    }
}
