//! Reads what follows a date: the time of day, morning or afternoon, and the time zone.

use super::spelling::atoms;
use crate::words::is_number;
use std::ops::Range;

const MORNING: [&str; 5] = ["上午", "午前", "오전", "a.m", "a. m"];
const AFTERNOON: [&str; 5] = ["下午", "午後", "오후", "p.m", "p. m"];

/// These stand between the parts of a time, and say nothing.
pub const FILLERS: &str = "年 月 日 년 월 일 t at de um à st nd rd th";
const UNITS: &str = "时 時 点 分 秒 시 분 초 h uhr";

/// Moodle's Chinese and Japanese dates have the day of the week before the clock.
const WEEKDAY_SIGNS: &str = "星 期 周 一 二 三 四 五 六 天 火 水 木 金 土 曜";

/// Some of these names stand for several zones, so we only compare them with themselves.
const ZONE_NAMES: &str = "acdt acst adt aedt aest akdt akst ast awst brt bst cdt cest cet cst edt eest \
    eet est hkt hst ist jst kst mdt mesz mez msk mst nzdt nzst pdt pst sast sgt west wet";

#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Zone {
    #[default]
    Unstated,
    Named(&'static str),
    /// Seconds ahead of UTC.
    Offset(i64),
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Clock {
    /// Since midnight.
    pub seconds: Option<i64>,
    pub zone: Zone,
    /// Whether a word that we don't know could still move it by twelve hours.
    pub is_half_open: bool,
    /// The first word that we don't understand. Empty if there's none.
    pub unknown: String,
}

impl Clock {
    /// `21-14-02`, `211402`, `9:14 p.m. gmt+8`, `下午9:14`, or Brightspace's `214 pm`, in small letters.
    pub fn read(text: &str) -> Self {
        let text = with_am_and_pm(text);
        let mut words = atoms(&text);
        words.retain(|word| !says_nothing(&text[word.clone()]));
        let mut reader = ClockReader { text: &text, words: &words };

        let half_before = reader.take_one_of("am pm");
        let numbers = reader.take_numbers();
        let half = half_before.or_else(|| reader.take_one_of("am pm"));
        let Some(seconds) = seconds(&numbers, half) else {
            let unknown = words.first().map_or("", |word| &text[word.clone()]);
            return Self { unknown: unknown.to_owned(), ..Self::default() };
        };
        let zone = reader.take_zone();

        // In a platform's file name, these signs end the time.
        let is_closed = reader.gap().contains(['_', ',']) || [".", " - "].contains(&reader.gap());
        let is_half_open = half.is_none()
            && (1..=12).contains(&(seconds / 3600))
            && !is_closed
            && !reader.peek().is_empty();
        Self { seconds: Some(seconds), zone, is_half_open, unknown: reader.peek().to_owned() }
    }
}

fn says_nothing(word: &str) -> bool {
    [FILLERS, UNITS, WEEKDAY_SIGNS].iter().any(|list| list.split(' ').any(|known| known == word))
}

fn with_am_and_pm(text: &str) -> String {
    let mut text = text.to_owned();
    for (spellings, plain) in [(MORNING, "am"), (AFTERNOON, "pm")] {
        for spelling in spellings {
            // Without spaces, the file `a.md` doesn't get a word `am`.
            let space = if spelling.is_ascii() { "" } else { " " };
            text = text.replace(spelling, &format!("{space}{plain}{space}"));
        }
    }
    text
}

struct ClockReader<'t> {
    text: &'t str,
    /// The words that are left.
    words: &'t [Range<usize>],
}

impl<'t> ClockReader<'t> {
    fn peek(&self) -> &'t str {
        self.words.first().map_or("", |word| &self.text[word.clone()])
    }

    /// The signs in front of the next word.
    fn gap(&self) -> &'t str {
        let before = &self.text[..self.words.first().map_or(0, |word| word.start)];
        before.rsplit(char::is_alphanumeric).next().unwrap_or_default()
    }

    fn take(&mut self) -> &'t str {
        let word = self.peek();
        self.words = self.words.get(1..).unwrap_or_default();
        word
    }

    fn take_one_of(&mut self, list: &'static str) -> Option<&'static str> {
        let found = list.split(' ').find(|word| *word == self.peek())?;
        self.take();
        Some(found)
    }

    /// Hours, minutes and seconds, in up to three numbers. Skips a fraction of a second.
    fn take_numbers(&mut self) -> Vec<&'t str> {
        let mut numbers: Vec<&str> = Vec::new();
        while numbers.len() < 3 && is_number(self.peek()) {
            let is_compact = numbers.first().is_some_and(|first| first.len() > 2);
            if is_compact || numbers.len() == 2 && (self.peek().len() > 2 || self.is_at_offset()) {
                break;
            }
            numbers.push(self.take());
        }
        if numbers.len() == 3 && self.gap() == "." && is_number(self.peek()) {
            self.take();
        }
        numbers
    }

    /// A file's name has no colons, and its dashes only separate numbers.
    fn is_at_offset(&self) -> bool {
        self.text.contains(':') && self.gap().ends_with(['+', '-', '−']) && is_number(self.peek())
    }

    fn take_zone(&mut self) -> Zone {
        if let Some(name) = self.take_one_of(ZONE_NAMES) {
            return Zone::Named(name);
        }
        let has_utc = self.take_one_of("gmt utc z").is_some();
        if !self.is_at_offset() || self.peek().len() > 4 {
            return if has_utc { Zone::Offset(0) } else { Zone::Unstated };
        }

        let sign = if self.gap().ends_with('+') { 1 } else { -1 };
        let mut digits = self.take().to_owned();
        if digits.len() <= 2 {
            let has_minutes = self.gap() == ":" && self.peek().len() == 2 && is_number(self.peek());
            digits += if has_minutes { self.take() } else { "00" };
        }
        let number: i64 = digits.parse().unwrap_or_default();
        Zone::Offset(sign * (number / 100 * 3600 + number % 100 * 60))
    }
}

fn seconds(numbers: &[&str], half: Option<&str>) -> Option<i64> {
    let digits = match *numbers {
        [all] if all.len() == 6 => all.to_owned(),
        [all] if all.len() == 4 || all.len() == 3 && half.is_some() => format!("{all:0>4}00"),
        [hour] if half.is_some() => format!("{hour:0>2}0000"),
        [hour, minute, second] if second.len() == 2 => format!("{hour:0>2}{minute:0>2}{second}"),
        [hour, minute, ..] => format!("{hour:0>2}{minute:0>2}00"),
        _ => return None,
    };
    let number: i64 = digits.parse().ok().filter(|_| digits.len() == 6)?;
    let hour = match (half, number / 10_000) {
        (_, 24..) | (Some("am"), 13..) => return None,
        (Some("am"), hour) => hour % 12,
        (Some(_), hour) => hour % 12 + 12,
        (None, hour) => hour,
    };
    let minute = number / 100 % 100;
    (minute < 60).then_some(hour * 3600 + minute * 60 + number % 100)
}
