//! Turns the times of day of a log or a post-mortem into times since its first line.

use super::{fix::Repair, typed::TypedLine};
use crate::{
    time::Ms,
    timeline::{
        grammar::{Habit, Parsed},
        words::{Edit, fold, spell_time},
    },
};

const HOUR: u32 = 3_600_000;

pub(super) fn repair_times_of_day(_: &Parsed, lines: &[TypedLine]) -> Vec<Repair> {
    let mut edits = Vec::new();
    let mut first = None;
    for line in lines {
        let Some(label) = line.label else { continue };
        let Some(time) = time_of_day(&fold(label.text)) else { continue };
        let (_, start) = *first.get_or_insert((label, time));
        // A time that is much earlier than the first is on the next day.
        let since = match time.checked_sub(start) {
            Some(since) => since,
            None if start - time > 12 * HOUR => time + 24 * HOUR - start,
            None => return Vec::new(),
        };
        let zone = line.words.first().filter(|word| ["UTC", "GMT"].contains(&word.text));
        let span = label.span.to(zone.unwrap_or(&label).span);
        edits.push(Edit { span, text: spell_time(Ms(since)) });
    }

    // A single one doesn't say when anything happens.
    let Some((label, _)) = first.filter(|_| edits.len() > 1) else { return Vec::new() };
    vec![Repair {
        problem: Habit::TimeOfDay { word: label.text.into() }.into(),
        span: label.span,
        edits,
    }]
}

/// The milliseconds since midnight of `14:03`, `14:03:20` or `14:03:20.250`. `00:30` could be half a minute, too.
fn time_of_day(word: &str) -> Option<u32> {
    let mut parts = word.trim_end_matches('z').splitn(3, ':');
    let hours: u32 = parts.next()?.parse().ok().filter(|hours| *hours < 24)?;
    let minutes: u32 = parts.next()?.parse().ok().filter(|minutes| *minutes < 60)?;
    let seconds = match parts.next() {
        Some(seconds) => format!("{seconds}s").parse().ok().filter(|time| *time < Ms(60_000))?,
        None if hours == 0 => return None,
        None => Ms::ZERO,
    };
    Some(hours * HOUR + minutes * 60_000 + seconds.0)
}
