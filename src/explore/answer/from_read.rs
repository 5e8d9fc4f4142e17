//! Finds the values that are written after a read, without `from read`. As written, such a value doesn't depend on the
//! read, so no update can get lost. But its author may just have forgotten those words.

use crate::{
    explore::{
        findings::Subject,
        scenario::{Scenario, Step},
    },
    timeline::{Parsed, editor::append_to_line},
};

/// The reads after which a write is in doubt.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Reads {
    /// Those that nothing uses, so that there would be no other reason for them.
    Unused,
    /// Also those that a condition tests.
    UnusedOrTested,
}

/// A text as its author may have meant it.
pub(super) struct WithFromRead {
    /// The line of the first such read, from 0.
    pub(super) read_line: u32,
    pub(super) text: String,
}

/// Whether any write sets a value without `from read`. That's much quicker to find out than [`with_from_read`].
pub(super) fn has_blind_write(scenario: &Scenario) -> bool {
    scenario.steps.iter().any(Step::is_blind_write)
}

/// The text with `from read` in each write that sets a value after one of these reads. `None` if there's no such write.
pub(super) fn with_from_read(parsed: &Parsed, reads: Reads) -> Option<WithFromRead> {
    let scenario = Subject::new(parsed)?.scenario;
    let mut read_lines = Vec::new();
    let mut ends = Vec::new();
    for usage in scenario.reads() {
        if usage.is_passed_on || (usage.is_tested && reads == Reads::Unused) {
            continue;
        }
        for write in usage.writes.iter().filter(|write| write.is_blind_write()) {
            if let Some(end) = end_of_write(parsed, &scenario, write.line) {
                read_lines.push(usage.read.line);
                ends.push(end);
            }
        }
    }

    // Workers share lines. The last line is changed first, so that the places of the others stay the same.
    ends.sort_unstable();
    ends.dedup();
    let read_line = read_lines.into_iter().min()?;
    let mut text = parsed.text().to_owned();
    for end in ends.into_iter().rev() {
        text.insert_str(end as usize, " from read");
    }
    Some(WithFromRead { read_line, text })
}

/// Where `from read` goes in the line of a write. `None` for a write that `-> storage accepts` only implies.
fn end_of_write(parsed: &Parsed, scenario: &Scenario, number: u32) -> Option<u32> {
    if scenario.is_program {
        return Some(append_to_line(parsed, number, "").span.end);
    }
    let line = parsed.timeline.lines.iter().find(|line| line.number == number)?;
    let is_write = Step::new(line.statement.clone(), number).write().is_some();
    is_write.then_some(line.span.end)
}
