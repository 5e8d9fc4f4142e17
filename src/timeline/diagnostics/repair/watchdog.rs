//! Finds a watchdog in other words, such as `A renew every 10s`. In the language, it's an option of a job.

use super::{
    fix::Repair,
    phrases::{FILLERS, action_of},
    schedule::Holding,
    typed::{TypedLine, TypedWord, after_colon, end_of, span_of},
};
use crate::{
    time::Ms,
    timeline::{
        grammar::{Habit, Parsed},
        words::{Edit, Span, WATCHDOG, parse_time, spell_time},
    },
};

/// Words that mean repeated renewals even without `every`.
const WATCHDOGS: [&str; 8] = [
    "renewing",
    "watchdog",
    "heartbeat",
    "keepalive",
    "keep-alive",
    "auto-renew",
    "autorenew",
    "看门狗",
];

/// The words of a line that ask for a watchdog.
struct Phrase<'w> {
    line: &'w TypedLine<'w>,
    before: &'w [TypedWord<'w>],
    span: Span,
    lock: Option<&'w str>,
    interval: Ms,
}

pub(super) fn repair_watchdogs(parsed: &Parsed, lines: &[TypedLine]) -> Vec<Repair> {
    let phrases = lines.iter().filter_map(|line| Phrase::find(parsed, line, line.error?.span));
    phrases
        .map(|phrase| {
            phrase
                .repair(phrase.for_job_or_lock(lines).or_else(|| phrase.for_client(parsed, lines)))
        })
        .collect()
}

/// The same for one line of a program.
pub(super) fn repair_watchdog_in_program(
    parsed: &Parsed,
    lines: &[TypedLine],
    line: &TypedLine,
    error: Span,
) -> Option<Repair> {
    let phrase = Phrase::find(parsed, line, error)?;
    let edits = phrase.for_job_or_lock(lines).or_else(|| phrase.for_worker(parsed, lines));
    Some(phrase.repair(edits))
}

impl<'w> Phrase<'w> {
    fn find(parsed: &Parsed, line: &'w TypedLine<'w>, error: Span) -> Option<Self> {
        let words = line.statement();
        let verb = words.iter().rposition(|word| {
            word.is_any(&WATCHDOGS)
                || word.is_any(&["renew", "extend"])
                || action_of(word.text) == Some("renew")
        })?;
        let is_lock = |word: &&TypedWord| word.is_among(&parsed.timeline.cast.locks);
        let is_filler = |word: &&TypedWord| {
            FILLERS.contains(&word.text)
                || word.is_any(&["lock", "lease", "every", "each", "interval", "每"])
        };
        let count =
            words[verb + 1..].iter().take_while(|word| is_lock(word) || is_filler(word)).count();
        let (between, rest) = words[verb + 1..].split_at(count);
        // `renew 10s` may mean one renewal, by 10 s.
        let repeats = between.iter().any(|word| word.is_any(&["every", "each", "interval", "每"]));
        if !repeats && !words[verb].is_any(&WATCHDOGS) {
            return None;
        }

        let (time, interval) = (1..=rest.len().min(4)).rev().find_map(|length| {
            let time = span_of(&rest[..length]);
            Some((time, parse_time(time.of(parsed.text())).ok()?))
        })?;
        let is_link =
            |word: &&TypedWord| word.is_any(&["and", "with", "then", "keeps", "starts", ","]);
        let start = verb - words[..verb].iter().skip(1).rev().take_while(is_link).count();
        let span = words[start].span.to(time);
        let is_right = line.has("work") && span.of(parsed.text()).starts_with(WATCHDOG);
        if is_right || interval == Ms::ZERO || !(span.start..span.end).contains(&error.start) {
            return None;
        }

        let lock = between.iter().chain(&words[..start]).find(is_lock).map(|word| word.text);
        Some(Self { line, before: &words[..start], span, lock, interval })
    }

    fn repair(&self, edits: Option<Vec<Edit>>) -> Repair {
        let problem = Habit::Watchdog { option: self.option() }.into();
        let mut edits = edits.unwrap_or_default();
        edits.sort_by_key(|edit| edit.span);
        Repair { problem, span: self.span, edits }
    }

    fn option(&self) -> String {
        format!("{WATCHDOG} {}", spell_time(self.interval))
    }

    /// On a job's line, the phrase is about that job. On a lock's line, it's about all jobs under that lock.
    fn for_job_or_lock(&self, lines: &[TypedLine]) -> Option<Vec<Edit>> {
        if self.line.has("work") {
            return Some(vec![self.replaced_by(format!(" {}", self.option()))]);
        }
        if !self.before.first()?.spells("lock") {
            return None;
        }
        Some(self.moved_to(lines.iter(), self.replaced_by(String::new())))
    }

    /// In a program, the phrase is about the worker's jobs from the line above on.
    fn for_worker(&self, parsed: &Parsed, lines: &[TypedLine]) -> Option<Vec<Edit>> {
        let place = lines.iter().position(|line| line.number == self.line.number)?;
        let below = lines[place + 1..]
            .iter()
            .take_while(|line| !line.has("worker") && !line.has("acquire"));
        let removal = if self.before.is_empty() {
            self.without_line(parsed)
        } else if self.line.has("acquire") {
            self.replaced_by(String::new())
        } else {
            return None;
        };
        Some(self.moved_to(lines[..place].last().into_iter().chain(below), removal))
    }

    /// In a timeline, the client means to keep its lock from now on. If its jobs leave a gap in which the lease could
    /// expire, the watchdog becomes a job of its own.
    fn for_client(&self, parsed: &Parsed, lines: &[TypedLine]) -> Option<Vec<Edit>> {
        let (client, action) = self.before.split_first()?;
        let is_alone = after_colon(action).is_empty();
        let has_more = span_of(self.line.statement()).end > self.span.end;
        if has_more || !is_alone && !self.line.has("acquire") {
            return None;
        }

        let holding = Holding::from_line(parsed, lines, self.line)?;
        if let Some(jobs) = holding.jobs_without_gaps(self.interval) {
            let has_remark = span_of(&self.line.words).end > self.span.end;
            let removal = if !is_alone {
                self.replaced_by(String::new())
            } else if has_remark || holding.is_next_line_relative {
                self.replaced_by(
                    self.lock.map_or(" renew".to_owned(), |lock| format!(" renew {lock}")),
                )
            } else {
                self.without_line(parsed)
            };
            return Some(self.moved_to(jobs.into_iter(), removal));
        }

        let job = self.own_job(&holding);
        if is_alone {
            return Some(vec![self.replaced_by(format!(" {job}"))]);
        }
        let next_line =
            Edit { span: end_of(&self.line.words), text: format!("\n+0s {} {job}", client.text) };
        Some(vec![self.replaced_by(String::new()), next_line])
    }

    fn own_job(&self, holding: &Holding) -> String {
        let length = spell_time(holding.length().max(self.interval));
        let under = self.lock.map(|lock| format!(" under {lock}")).unwrap_or_default();
        // A unique name keeps it from counting as a repeat of another job. But a named job that a crash ends would be
        // reported as unfinished.
        let task = if holding.has_crash() {
            String::new()
        } else {
            format!(" task watchdog-{}", self.line.number + 1)
        };
        format!("work {length}{task}{under} {}", self.option())
    }

    /// Gives the option to the jobs among these lines. Without any, there are no edits.
    fn moved_to<'l>(
        &self,
        lines: impl Iterator<Item = &'l TypedLine<'l>>,
        removal: Edit,
    ) -> Vec<Edit> {
        let is_under_lock = |line: &&TypedLine| {
            !line.has("under")
                || self.lock.is_none_or(|lock| line.words.iter().any(|word| word.text == lock))
        };

        let jobs =
            lines.filter(|line| line.has("work") && !line.has("renewing")).filter(is_under_lock);
        let mut edits: Vec<Edit> = jobs
            .map(|job| Edit { span: end_of(job.statement()), text: format!(" {}", self.option()) })
            .collect();
        if !edits.is_empty() {
            edits.push(removal);
        }
        edits
    }

    /// Replaces the phrase, and the space before it.
    fn replaced_by(&self, text: String) -> Edit {
        let start = self.before.last().map_or(self.span.start, |word| word.span.end);
        Edit { span: Span { start, ..self.span }, text }
    }

    fn without_line(&self, parsed: &Parsed) -> Edit {
        Edit { span: parsed.whole_line(self.line.number), text: String::new() }
    }
}
