//! Estimates from the labels alone what a client does while it holds a lock. A text with errors has no run to ask.

use super::typed::TypedLine;
use crate::{
    time::Ms,
    timeline::{
        ast::{Action, Statement},
        grammar::Parsed,
        words::parse_time,
    },
};

/// A statement, and when its job or pause begins and ends.
struct TimedLine<'l> {
    line: &'l TypedLine<'l>,
    from: Ms,
    until: Ms,
}

/// The time from a client's line to its next release, or else to the end of the story.
pub(super) struct Holding<'l> {
    from: Ms,
    until: Ms,
    /// The client's other statements in that time, in order.
    steps: Vec<TimedLine<'l>>,
    /// The next line counts its time from this one.
    pub(super) is_next_line_relative: bool,
}

impl<'l> Holding<'l> {
    pub(super) fn from_line(
        parsed: &Parsed,
        lines: &'l [TypedLine<'l>],
        first: &TypedLine,
    ) -> Option<Self> {
        let mut steps = timed_lines(parsed, lines);
        let story_end = steps.iter().map(|step| step.until).max()?;
        let place = steps.iter().position(|step| step.line.number == first.number)?;
        let from = steps.remove(place).from;
        let is_next_line_relative = steps.get(place).is_some_and(|next| {
            next.line.label.is_none_or(|label| parse_time(label.text).is_err())
        });

        let client = first.words.first()?.text;
        steps.retain(|step| {
            step.until > from && step.line.words.first().is_some_and(|word| word.text == client)
        });
        steps.sort_by_key(|step| step.from);

        let mut until = story_end;
        if let Some(release) = steps.iter().position(|step| step.line.has("release")) {
            until = steps[release].until;
            steps.truncate(release + 1);
        }
        Some(Self { from, until, steps, is_next_line_relative })
    }

    pub(super) fn length(&self) -> Ms {
        self.until.minus(self.from)
    }

    pub(super) fn has_crash(&self) -> bool {
        self.steps.iter().any(|step| step.line.has("crash"))
    }

    /// The client's jobs, if it has some, and never goes without one for longer than `gap_max` before its last step.
    pub(super) fn jobs_without_gaps(&self, gap_max: Ms) -> Option<Vec<&'l TypedLine<'l>>> {
        let mut covered = self.from;
        let mut jobs = Vec::new();
        for step in &self.steps {
            if step.from > covered.plus(gap_max) {
                return None;
            }
            if step.line.has("work") {
                covered = covered.max(step.until);
                jobs.push(step.line);
            } else if step.line.has("pause") {
                // A pause stops the job and the watchdog alike.
                covered = covered.plus(step.until.minus(step.from));
            }
        }
        (!jobs.is_empty()).then_some(jobs)
    }
}

fn timed_lines<'l>(parsed: &Parsed, lines: &'l [TypedLine<'l>]) -> Vec<TimedLine<'l>> {
    let mut statements = parsed.timeline.lines.iter().peekable();
    let mut all: Vec<TimedLine> = Vec::new();
    for line in lines {
        let read = statements.next_if(|read| read.number == line.number);
        if read.is_none() && line.error.is_none() {
            continue;
        }

        let above = all.last().map(|above| above.from);
        let label = line.label.map_or("", |label| label.text);
        let from = match parse_time(label.trim_start_matches('+')) {
            Ok(gap) if label.starts_with('+') => above.unwrap_or_default().plus(gap),
            Ok(time) => time,
            Err(_) => above.map_or(Ms::ZERO, |above| above.plus(parsed.timeline.step)),
        };
        let length = match read.map(|read| &read.statement) {
            Some(Statement::Do(_, Action::Work(job))) => job.length.value,
            Some(Statement::Do(_, Action::Pause(length))) => length.value,
            _ => Ms::ZERO,
        };
        all.push(TimedLine { line, from, until: from.plus(length) });
    }
    all
}
