//! Writes a story's new times into its text.

use crate::{
    Run,
    edit::drag::{Handle, HandleKind},
    sim::{Event, Trace},
    time::Ms,
    timeline::{
        ast::{Line, Span, Timeline, When},
        editor::set_time,
        grammar::Parsed,
        words::{Edit, spell_time},
    },
};

/// A story with a new number.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Rescheduled {
    /// The new text. Its lines are in the old order.
    pub text: String,
    /// The other lines that start at another time now, in text order.
    pub moved: Vec<MovedLine>,
}

/// A line that has moved along with a number.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct MovedLine {
    /// Line number, from 0.
    pub line: u32,
    /// When the line starts now.
    pub to: Ms,
}

/// The times of a story before its edit, indexed like [`Timeline::lines`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct OldTimes {
    starts: Vec<Ms>,
    awaited: Vec<Option<Ms>>,
}

impl OldTimes {
    pub(super) fn of(timeline: &Timeline, run: &Run) -> Self {
        let awaited = timeline.lines.iter().map(|line| awaited_time(line, &run.events));
        Self { starts: run.starts.clone(), awaited: awaited.collect() }
    }

    /// The text in which the handle has this value, and which runs as this trace. `edits` are its changes other than times.
    pub(super) fn rewrite(
        &self,
        parsed: &Parsed,
        handle: &Handle,
        value: Ms,
        trace: &Trace,
        mut edits: Vec<Edit>,
    ) -> Rescheduled {
        edits.push(if handle.is_written() {
            written_time(parsed, handle.span, value)
        } else {
            handle.edit(parsed.text(), value)
        });
        let mut moved = Vec::new();

        let mut shift_above = 0;
        for (index, line) in parsed.timeline.lines.iter().enumerate() {
            let mut start = trace.starts[index];
            if self.awaited[index] == Some(self.starts[index]) {
                start = awaited_time(line, &trace.events).unwrap_or(start);
            }
            let shift = i64::from(start.0) - i64::from(self.starts[index].0);
            let is_edited = handle.kind == HandleKind::Start && handle.line == line.number;
            if !is_edited && shift != 0 && !line.statement.waits() {
                moved.push(MovedLine { line: line.number, to: start });
            }

            match line.when {
                _ if is_edited => {}
                When::At(time) if shift != 0 => edits.push(written_time(parsed, time.span, start)),
                // Without a time of its own, the line would move with the one above.
                When::After(_) | When::Next(_)
                    if shift != shift_above && !line.statement.waits() =>
                {
                    edits.push(own_time(parsed, line, start));
                }
                When::At(_) | When::After(_) | When::Next(_) => {}
            }
            shift_above = shift;
        }

        edits.sort_by_key(|edit| edit.span.start);
        Rescheduled { text: applied(parsed.text(), &edits), moved }
    }
}

/// For a line that has a time and also waits, such as `16s A resumes`: when its event happens.
fn awaited_time(line: &Line, events: &[Event]) -> Option<Ms> {
    if !line.statement.waits() || !matches!(line.when, When::At(_)) {
        return None;
    }
    events.iter().find(|event| event.line == Some(line.number)).map(|event| event.at)
}

fn written_time(parsed: &Parsed, span: Span, time: Ms) -> Edit {
    if parsed.figure().has_minutes && time >= Ms(60_000) {
        return Edit { span, text: spell_time(time) };
    }
    set_time(parsed.text(), span, time)
}

/// Replaces a label such as `+1s` or `t3` with a time.
fn own_time(parsed: &Parsed, line: &Line, start: Ms) -> Edit {
    let label = match line.when {
        When::Next(label) => label,
        When::At(time) | When::After(time) => {
            let before = Span { start: parsed.whole_line(line.number).start, end: time.span.start };
            let before_sign = before.of(parsed.text()).trim_end().trim_end_matches(['+', '＋']);
            Span::new(before.start as usize + before_sign.len(), time.span.end as usize)
        }
    };
    let mut edit = written_time(parsed, label, start);
    if label.start == label.end {
        edit.text += "  ";
    }
    edit
}

/// Applies edits that are in the text's order.
fn applied(text: &str, edits: &[Edit]) -> String {
    let mut result = String::with_capacity(text.len());
    let mut copied = 0;
    for edit in edits {
        result += Span { start: copied, end: edit.span.start }.of(text);
        result += &edit.text;
        copied = edit.span.end;
    }
    result + &text[copied as usize..]
}
