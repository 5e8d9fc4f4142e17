//! Tells which of a student's files or rows is from a later attempt. Where nothing says so, both
//! belong to one attempt.

use super::{spelling::atoms, timestamp::Timestamp};
use crate::read::headings::has_any;
use std::collections::BTreeMap;

/// Words in the heading of the time at which a response was handed in.
const HANDED_IN: &[&str] = &[
    "completed",
    "completion",
    "end",
    "finished",
    "submission",
    "submitted",
    "提交",
    "完成",
    "结束",
    "交卷",
];

/// What a quiz's column `State` says about an attempt that wasn't handed in.
const UNFINISHED: &[&str] = &[
    "abandoned",
    "draft",
    "in progress",
    "incomplete",
    "never submitted",
    "not submitted",
    "saved",
    "unfinished",
    "未提交",
    "未交",
    "未完成",
    "进行中",
    "草稿",
    "已保存",
    "暂存",
];

/// A number after one of these words counts attempts.
const COUNTING_WORDS: [&str; 5] = ["attempt", "revision", "try", "v", "version"];

#[derive(Clone, Default)]
pub struct Attempt {
    /// The folders around a file, and its name if that names the student. What a student calls the
    /// files in their own folder says nothing about attempts.
    pub path: Vec<String>,
    /// From a list's cell, or from a manifest.
    pub time: Option<Timestamp>,
    /// All times in a list's row, by their headings: a quiz also records when it was opened and marked.
    pub column_times: BTreeMap<String, Timestamp>,
    pub canvas: Option<CanvasAttempt>,
    pub is_unfinished: bool,
}

pub fn says_unfinished(heading: &str, cell: &str) -> bool {
    let is_about_marking = has_any(heading, &["grading", "marking", "批", "评"]);
    has_any(heading, &["state", "status", "状态"]) && !is_about_marking && has_any(cell, UNFINISHED)
}

/// Adds what only the whole list shows: the format of its dates, and which rows lack the time of handing in.
pub fn compare_rows(rows: Vec<&mut Attempt>) {
    let records_handing_in = rows.iter().any(|row| row.has_time_of_handing_in());
    let mut columns: BTreeMap<Option<&String>, Vec<&mut Timestamp>> = BTreeMap::new();
    for row in rows {
        let is_started =
            row.column_times.keys().any(|heading| has_any(heading, &["start", "started", "开始"]));
        row.is_unfinished |= records_handing_in && is_started && !row.has_time_of_handing_in();

        columns.entry(None).or_default().extend(&mut row.time);
        for (heading, time) in &mut row.column_times {
            columns.entry(Some(heading)).or_default().push(time);
        }
    }
    columns.into_values().for_each(Timestamp::read_alike);
}

/// For each attempt, whether no other one replaces it.
pub fn are_latest(all: &[&Attempt]) -> Vec<bool> {
    let latest: Vec<bool> =
        all.iter().map(|own| !all.iter().any(|other| other.is_after(own))).collect();
    // If times and numbers contradict each other, each attempt has a later one.
    if latest.contains(&true) { latest } else { vec![true; all.len()] }
}

/// One student's files in one of Canvas' downloads, which has only their latest attempt.
#[derive(Clone)]
pub struct CanvasAttempt {
    pub user_id: String,
    pub is_late: bool,
    /// Canvas numbers files as they're uploaded. A typed answer has no number.
    pub last_file_id: Option<u64>,
}

impl CanvasAttempt {
    fn is_after(&self, other: &Self) -> bool {
        let is_later = match self.last_file_id.zip(other.last_file_id) {
            Some((own, its)) => own > its,
            None => self.is_late && !other.is_late,
        };
        is_later && self.user_id == other.user_id
    }
}

impl Attempt {
    fn has_time_of_handing_in(&self) -> bool {
        self.column_times.keys().any(|heading| has_any(heading, HANDED_IN))
    }

    /// A finished attempt counts as later than any unfinished one.
    pub fn is_after(&self, other: &Self) -> bool {
        if self.is_unfinished != other.is_unfinished {
            return other.is_unfinished;
        }
        if let (Some(own), Some(its)) = (&self.canvas, &other.canvas)
            && (own.is_after(its) || its.is_after(own))
        {
            return own.is_after(its);
        }

        let later = self.later_columns(other);
        let earlier = other.later_columns(self);
        let is_handed_in_later = later.iter().any(|heading| has_any(heading, HANDED_IN));
        let is_handed_in_earlier = earlier.iter().any(|heading| has_any(heading, HANDED_IN));
        if is_handed_in_later || is_handed_in_earlier {
            return !is_handed_in_earlier;
        }
        earlier.is_empty() && self.has_later_time_or_number(other, std::convert::identity)
    }

    /// The headings under which this row has the later time.
    fn later_columns(&self, other: &Self) -> Vec<&str> {
        let later = self.column_times.iter().filter(|(heading, own)| {
            other.column_times.get(*heading).is_some_and(|its| own.is_after(its))
        });
        later.map(|(heading, _)| heading.as_str()).collect()
    }

    /// Whether this attempt is the later one by the rules of [`stamp_v1`](super::stamp_v1).
    pub fn was_after(&self, other: &Self) -> bool {
        self.has_later_time_or_number(other, Timestamp::into_v1)
    }

    fn has_later_time_or_number(&self, other: &Self, read: fn(Timestamp) -> Timestamp) -> bool {
        let shared = self.path.iter().zip(&other.path).take_while(|(own, its)| own == its).count();
        if let Some(own) = self.time_below(shared).map(read)
            && let Some(its) = other.time_below(shared).map(read)
            && !own.is_same(&its)
        {
            return own.is_after(&its);
        }
        let names = self.path.get(shared).zip(other.path.get(shared));
        names.is_some_and(|(own, its)| has_higher_number(own, its))
    }

    /// A time in the `shared` folders is that of the download.
    fn time_below(&self, shared: usize) -> Option<Timestamp> {
        let names: Vec<&str> = self.path[shared..].iter().map(String::as_str).collect();
        self.time.clone().or_else(|| Timestamp::find(&names))
    }
}

/// Whether two names differ only in their attempt's number, and the first has the higher one.
fn has_higher_number(name: &str, other: &str) -> bool {
    let [name, other] = [name, other].map(str::to_lowercase);
    [copy_number, counted_number].into_iter().any(|split| {
        let (rest, number) = split(&name);
        let (its_rest, its_number) = split(&other);
        rest == its_rest && number > its_number
    })
}

/// WeChat and browsers save a second `张三.sql` as `张三(1).sql`. Returns the name without that number.
fn copy_number(name: &str) -> (String, u8) {
    let numbered = name.rsplit_once(['(', '（']).and_then(|(before, rest)| {
        let (number, after) = rest.split_once([')', '）'])?;
        Some((format!("{}{after}", before.trim_end()), number.parse().ok()?))
    });
    numbered.unwrap_or_else(|| (name.to_owned(), 0))
}

/// `Attempt 2` or `ana_v2.sql`. Returns the name's other words. Without a number, it's the first.
fn counted_number(name: &str) -> (String, u8) {
    let words: Vec<&str> = atoms(name).into_iter().map(|atom| &name[atom]).collect();
    for (place, pair) in words.windows(2).enumerate() {
        if let Ok(number) = pair[1].parse()
            && COUNTING_WORDS.contains(&pair[0])
        {
            // A platform may add a status to its folder: `Revision 2 - Late`.
            if place == 0 {
                return (pair[0].to_owned(), number);
            }
            return ([&words[..place], &words[place + 2..]].concat().join(" "), number);
        }
    }
    (words.join(" "), 1)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn attempt(path: &str) -> Attempt {
        Attempt { path: path.split('/').map(str::to_owned).collect(), ..Attempt::default() }
    }

    #[test]
    fn a_time_or_a_number_orders_attempts() {
        for (earlier, later, is_ordered) in [
            ("2026-12-01/Ana/2026-10-04", "2026-12-01/Ana/2026-10-05", true),
            ("张三.sql", "张三(1).sql", true),
            ("Ana (2).zip", "Ana (10).zip", true),
            ("Ana/Version 1", "Ana/Version 2", true),
            ("Ana/Revision 1 - On time", "Ana/Revision 2 - Late", true),
            ("2026-09/张三(1).sql", "2026-10/张三.sql", true),
            ("ana.sql", "ana_v2.sql", true),
            ("ana_v1.sql", "ana_v2.sql", true),
            ("张三.sql", "张三(1).png", false),
            ("ana.sql", "ana_final.sql", false),
            ("ana_q1.sql", "ana_q2.sql", false),
            ("a_attempt_2026-10-05-21-14-02.txt", "a_attempt_2026-10-05-21-14-02_a.sql", false),
        ] {
            assert_eq!(attempt(later).is_after(&attempt(earlier)), is_ordered, "{later}");
            assert!(!attempt(earlier).is_after(&attempt(later)), "{earlier}");
        }
    }
}
