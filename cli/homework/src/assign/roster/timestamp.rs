//! Reads the time of handing in from a file's name or a cell, to tell which attempt is the latest.

use super::{
    clock::{Clock, FILLERS, Zone},
    spelling::atoms,
    stamp_v1_clock,
};
use crate::words::{is_date, is_number};
use unicode_normalization::UnicodeNormalization;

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

const SECONDS_PER_DAY: i64 = 24 * 3600;

/// No two time zones are further apart, in seconds.
const ZONES_APART_MAX: i64 = 26 * 3600;

/// Days since 2000 began.
type Date = i64;

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Timestamp {
    /// `10/5/2026` with the month first, and with the day first. `None` where that's no date.
    readings: [Option<Date>; 2],
    clock: Clock,
    /// Whether it has a part that we don't understand.
    is_unclear: bool,
    v1_seconds: Option<i64>,
}

impl Timestamp {
    fn new(readings: [Option<Date>; 2], after_date: &str) -> Self {
        Self {
            readings,
            clock: Clock::read(after_date),
            is_unclear: false,
            v1_seconds: stamp_v1_clock::seconds(after_date),
        }
    }

    /// The same time as the [`stamp_v1_clock`] reads it.
    pub fn into_v1(self) -> Self {
        let clock = Clock { seconds: self.v1_seconds, ..Clock::default() };
        Self { clock, is_unclear: false, ..self }
    }

    /// Release 6db2e749 took midnight in a workbook for a date without a time.
    pub fn forget_midnight(&mut self) {
        self.clock.seconds.take_if(|seconds| *seconds == 0);
    }

    /// A column has one format, so `13/10/2026` says how to read its `02/11/2026`.
    pub fn read_alike(column: Vec<&mut Self>) {
        let fits = [0, 1].map(|way| column.iter().all(|time| time.readings[way].is_some()));
        let wrong_way = match fits {
            [false, true] => 0,
            [true, false] => 1,
            _ => return,
        };
        for time in column.into_iter().filter(|time| time.readings[0] != time.readings[1]) {
            time.readings[wrong_way] = None;
        }
    }

    /// The first time in these names or lines. `20261005` may be an id, so it counts only if there's no other.
    pub fn find(texts: &[&str]) -> Option<Self> {
        let texts: Vec<String> =
            texts.iter().map(|text| text.nfkc().collect::<String>().to_lowercase()).collect();
        let all: Vec<Vec<Word>> = texts.iter().map(|text| words(text)).collect();
        let mut places = all.iter().flat_map(|words| (0..words.len()).map(|start| &words[start..]));
        let found = places.clone().find_map(separated);
        found
            .or_else(|| places.find_map(compact))
            .or_else(|| all.iter().find_map(|words| month(words)))
    }

    /// The first time in these cells. All that follows its date belongs to it, so with a part that
    /// we don't understand, it decides nothing.
    pub fn of_cells(cells: &[&str]) -> Option<Self> {
        let time = Self::find(cells)?;
        Some(Self { is_unclear: !time.clock.unknown.is_empty(), ..time })
    }

    /// Whether it's later, however the two dates are read.
    pub fn is_after(&self, other: &Self) -> bool {
        if self.is_unclear || other.is_unclear {
            return false;
        }

        let pairs = self.readings.into_iter().zip(other.readings);
        let days_later: Vec<i64> = pairs.filter_map(|(own, its)| Some(own? - its?)).collect();
        !days_later.is_empty()
            && days_later.iter().all(|days| is_later(*days, &self.clock, &other.clock))
    }

    pub fn is_same(&self, other: &Self) -> bool {
        self.readings == other.readings
            && self.clock.seconds == other.clock.seconds
            && self.clock.zone == other.clock.zone
    }
}

/// Whether `own` is later than `other`, if its date is this many `days` later.
fn is_later(days: i64, own: &Clock, other: &Clock) -> bool {
    let Some((own_seconds, other_seconds)) = own.seconds.zip(other.seconds) else {
        return days > 0;
    };
    // In a file's name, different words after the clock may mean morning and afternoon.
    if (own.is_half_open || other.is_half_open) && own.unknown != other.unknown {
        return days > 0;
    }

    let lead = days * SECONDS_PER_DAY + own_seconds - other_seconds;
    match (own.zone, other.zone) {
        (Zone::Offset(own), Zone::Offset(other)) => lead > own - other,
        (own, other) if own == other => lead > 0,
        _ => lead > ZONES_APART_MAX,
    }
}

/// A run of letters or of digits, and all the text after it.
type Word<'t> = (&'t str, &'t str);

fn words(text: &str) -> Vec<Word<'_>> {
    let words = atoms(text).into_iter().map(|atom| (&text[atom.clone()], &text[atom.end..]));
    words.filter(|(word, _)| !FILLERS.split(' ').any(|filler| filler == *word)).collect()
}

fn is_hour((word, after): &Word) -> bool {
    is_number(word) && after.starts_with(':')
}

/// `2026-10-05`, `Oct 5, 2026`, `5 October 2026` or `10/5/2026`, and then perhaps the clock.
fn separated(words: &[Word]) -> Option<Timestamp> {
    let [(first, _), (second, _), (third, rest), ..] = words else { return None };
    // The clock in `2. lokakuuta 2026 09:14` isn't the 14th of September.
    if words[..2].iter().any(is_hour) {
        return None;
    }
    let readings = if first.len() == 4 && is_number(first) {
        [date(first, second, third); 2]
    } else if is_number(first) && is_number(second) {
        // Two digits are a year only in front of a clock: `10/5/26 9:14`.
        let is_short_year =
            third.len() == 2 && !is_hour(&words[2]) && words.get(3).is_some_and(is_hour);
        let year = if is_short_year { format!("20{third}") } else { (*third).to_owned() };
        [date(&year, first, second), date(&year, second, first)]
    } else {
        [date(third, first, second).or(date(third, second, first)); 2]
    };
    readings.iter().any(Option::is_some).then(|| Timestamp::new(readings, rest))
}

/// `20261005` or `20261005211402`.
fn compact(words: &[Word]) -> Option<Timestamp> {
    let (word, rest) = words.first().filter(|(word, _)| is_number(word) && is_date(word))?;
    let date = date(&word[..4], &word[4..6], &word[6..8]);
    Some(Timestamp::new([date; 2], &format!("{}{rest}", &word[8..])))
}

/// WeChat saves files in a folder for each month: `2026-10`.
fn month(words: &[Word]) -> Option<Timestamp> {
    let [(year, _), (month, _)] = words else { return None };
    Some(Timestamp::new([Some(date(year, month, "1")?); 2], ""))
}

fn date(year: &str, month: &str, day: &str) -> Option<Date> {
    let named =
        (1..).zip(MONTHS).find(|(_, names)| names.split(' ').any(|name| month.starts_with(name)));
    let month: usize = named.map(|(number, _)| number).or(month.parse().ok())?;
    let years = year.parse::<i64>().ok()? - 2000;
    let day: i64 = day.parse().ok()?;
    if !(0..100).contains(&years) || !(1..=12).contains(&month) || !(1..=31).contains(&day) {
        return None;
    }

    let february = if years % 4 == 0 { 29 } else { 28 };
    let lengths = [31, february, 31, 30, 31, 30, 31, 31, 30, 31, 30];
    let leap_days = (years + 3) / 4;
    Some(years * 365 + leap_days + lengths[..month - 1].iter().sum::<i64>() + day)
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
            assert!(later.is_after(&earlier) && !earlier.is_after(&later), "{pair:?}");
        }
    }

    fn is_later_cell(one: &str, other: &str) -> bool {
        let [one, other] = [one, other].map(|cell| Timestamp::of_cells(&[cell]));
        one.zip(other).is_some_and(|(one, other)| one.is_after(&other))
    }

    #[test]
    fn every_hour_of_a_day_is_in_order_in_each_language() {
        for halves in [
            ["上午", "下午"],
            ["午前", "午後"],
            ["오전", "오후"],
            ["a.m.", "p.m."],
            ["a.\u{a0}m.", "p.\u{a0}m."],
            ["AM", "PM"],
        ] {
            for pattern in [
                "2026/10/05 #:00:00 @ GMT+8",
                "2026. 10. 5. @ #:00",
                "2026년 10월 5일 @ #시 00분",
                "2026年10月5日 星期一 @#：00",
                "10/5/2026 #:00:00.250@ EST",
            ] {
                let cell = |hour: usize| {
                    pattern
                        .replace('#', &((hour + 11) % 12 + 1).to_string())
                        .replace('@', halves[hour / 12])
                };
                for hour in 1..24 {
                    assert!(is_later_cell(&cell(hour), &cell(hour - 1)), "{}", cell(hour));
                    assert!(!is_later_cell(&cell(hour - 1), &cell(hour)), "{}", cell(hour));
                }
            }
        }
    }

    #[test]
    fn time_zones_count() {
        for [earlier, later] in [
            ["2026-11-01T01:30:00-04:00", "2026-11-01T01:10:00-05:00"],
            ["2028-03-01 6:00 GMT+8", "2028-02-29 23:00 UTC"],
            ["2027-01-01 05:00 +0530", "2026-12-31 23:45Z"],
            ["2026-10-30 9:00 EDT", "2026-11-02 8:00 EST"],
        ] {
            assert!(is_later_cell(later, earlier) && !is_later_cell(earlier, later), "{later}");
        }
    }

    #[test]
    fn a_part_that_we_do_not_understand_decides_nothing() {
        for clocks in [
            ["11:00 SA", "2:00 CH"],
            ["11:00 ص", "2:00 م"],
            ["11:00", "8:00 晚上"],
            ["ÖÖ 11:00", "ÖS 2:00"],
            ["1:30 EDT", "1:10 EST"],
            ["11:00 AM", "14:00 AM"],
        ] {
            let [one, other] = clocks.map(|clock| format!("2026/10/05 {clock}"));
            assert!(!is_later_cell(&one, &other) && !is_later_cell(&other, &one), "{clocks:?}");
            let [one, other] = times([&one, &other]);
            assert!(!one.is_after(&other) && !other.is_after(&one), "in a name: {clocks:?}");
        }
    }

    #[test]
    fn an_order_that_is_unclear_is_none() {
        for pair in [["10/11/2026", "11/10/2026"], ["2026-10-05", "2026-10-05 21:14"]] {
            let [one, other] = times(pair);
            assert!(!one.is_after(&other) && !other.is_after(&one), "{pair:?}");
        }
        assert_eq!(Timestamp::find(&["2026001_hw_3_1.sql"]), None);
        assert_eq!(Timestamp::find(&["2. lokakuuta 2026 09:14"]), None);
        assert_eq!(Timestamp::find(&["20260103", "2026-10-05"]), Timestamp::find(&["2026-10-05"]));
    }
}
