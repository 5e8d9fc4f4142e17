//! Keeps a figure's slider from putting a client's write before its request for the lock.

use super::Slider;
use crate::story::{Story, is_write};
use fencelab::{
    edit::drag::{Handle, HandleKind},
    time::Ms,
    timeline::ast::{Action, Ask, AskKind, Statement, When},
};

impl Slider {
    /// The same slider, with a track that ends where a write and its `acquire` meet.
    #[must_use]
    pub(super) fn keeping_acquire_first(self, story: &Story) -> Self {
        let Some(handle) = self.handle().and_then(|id| story.handle(id)) else { return self };
        let Some((earliest, latest)) = story.range_with_acquire_first(handle) else { return self };
        let (first, last) = self.limits.unwrap_or((earliest, latest));
        let limited = self.clone().within(Some((first.max(earliest), last.min(latest))));
        // If the outcome changes only beyond the limits, the slider needs its whole track.
        if limited.flips.is_empty() && !self.flips.is_empty() { self } else { limited }
    }
}

impl Story {
    /// The first and last position of a handle, if it's the time of a client's first `acquire`, or of a write after that.
    pub(super) fn range_with_acquire_first(&self, handle: &Handle) -> Option<(Ms, Ms)> {
        let lines = &self.timeline().lines;
        let moved = lines.iter().find(|line| line.number == handle.line)?;
        let client = moved.statement.subject().filter(|_| handle.kind == HandleKind::Start)?;
        let starts = lines.iter().zip(self.run.starts.iter().copied());
        let own = starts.filter(|(line, _)| line.statement.subject() == Some(client));
        let mut from_acquire = own.skip_while(|(line, _)| !is_acquire(&line.statement));
        let (acquire, asked_at) = from_acquire.next()?;
        let mut writes = from_acquire.filter(|(line, at)| is_write(line) && asked_at <= *at);

        let first = handle.anchor.plus(handle.min);
        let last = handle.anchor.plus(handle.max);
        if acquire.number == moved.number {
            // A time such as `+1s` moves along.
            let (_, written_at) = writes.find(|(line, _)| matches!(line.when, When::At(_)))?;
            return Some((first, last.min(written_at)));
        }
        let is_later_write = writes.any(|(line, _)| line.number == moved.number);
        (is_later_write && first < asked_at).then_some((asked_at, last))
    }
}

fn is_acquire(statement: &Statement) -> bool {
    matches!(statement, Statement::Do(_, Action::Ask(Ask { kind: AskKind::Acquire, .. })))
}
