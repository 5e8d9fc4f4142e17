//! What a client does at the very end of its pause, its job or its partition moves with that end.

use super::{Handle, HandleKind};
use crate::{
    Run,
    sim::EventKind,
    time::Ms,
    timeline::{
        ast::{Line, Span, Spanned, Statement, Timeline, When, settle_lengths},
        editor::set_time,
        grammar::Parsed,
        words::Edit,
    },
};

/// The lines whose times move with a handle.
///
/// A story often gives a write the time at which its client wakes up: `1s A pause 15s`, and then
/// `16s A write "x"`. If only the pause got shorter, that write would still be late.
///
/// ```
/// use fencelab::{edit::drag::{Followers, HandleKind, handles}, time::Ms, timeline::parse};
///
/// let parsed = parse("store S\n1s A pause 15s\n16s A write \"x\"");
/// let run = fencelab::run(&parsed.timeline);
/// let all = handles(&parsed.timeline, &run);
/// let end = all.iter().find(|handle| handle.kind == HandleKind::PauseEnd).unwrap();
/// let edit = Followers::of(&parsed.timeline, &run, end).edit(&parsed, end, Ms(2_000));
/// assert_eq!(edit.apply(parsed.text()), "store S\n1s A pause 2s\n3s A write \"x\"");
/// ```
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Followers(Vec<Follower>);

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Follower {
    /// From 0.
    line: u32,
    /// Its time minus the handle's number, in milliseconds.
    lead: i64,
}

impl Followers {
    /// Those of the length or the start of a pause, a crash or a job, and of a `heal`. Other handles have none.
    /// Keep them for a whole drag, or the end of the pause picks up each line that it passes.
    #[must_use]
    pub fn of(timeline: &Timeline, run: &Run, handle: &Handle) -> Self {
        if ![HandleKind::PauseEnd, HandleKind::JobEnd, HandleKind::Start].contains(&handle.kind) {
            return Self::default();
        }
        let mut own_events = run.events.iter().filter(|event| event.line == Some(handle.line));
        let ending = own_events.find_map(|event| match event.kind {
            EventKind::Paused { client, .. } | EventKind::Crashed { client, .. } => {
                Some((client, event.kind.until()?))
            }
            EventKind::JobStarted { client, until, .. } => Some((client, until)),
            EventKind::Reconnected { client } => Some((client, event.at)),
            _ => None,
        });
        let Some((client, end)) = ending else { return Self::default() };
        let starts = timeline.lines.iter().zip(&run.starts);
        let mut followers = Vec::new();
        let mut does_previous_move = handle.kind == HandleKind::Start;
        for (line, start) in starts.skip_while(|(line, _)| line.number <= handle.line) {
            let is_at_end =
                *start == end && matches!(line.statement, Statement::Do(own, _) if own == client);
            // A time such as `+1s` already moves with the line above it.
            let moves_by_itself = does_previous_move && !matches!(line.when, When::At(_));
            let time = written_time(line).filter(|_| is_at_end && !moves_by_itself);
            followers.extend(time.map(|time| Follower {
                line: line.number,
                lead: i64::from(time.value.0) - i64::from(handle.value.0),
            }));
            does_previous_move = time.is_some() || moves_by_itself;
        }
        Self(followers)
    }

    /// Changes the handle's number and the times of its followers. `handle` is one of `parsed`.
    #[must_use]
    pub fn edit(&self, parsed: &Parsed, handle: &Handle, to: Ms) -> Edit {
        let text = parsed.text();
        let mut whole = handle.edit(text, to);
        for follower in &self.0 {
            let line = parsed.timeline.lines.iter().find(|line| line.number == follower.line);
            let Some(time) = line.and_then(written_time) else { continue };
            whole.text += Span { start: whole.span.end, end: time.span.start }.of(text);
            whole.text += &set_time(text, time.span, follower.time(to)).text;
            whole.span.end = time.span.end;
        }
        whole
    }

    /// Changes their times in a timeline that is already parsed, as [`Handle::retime`] does.
    pub(crate) fn retime(&self, timeline: &mut Timeline, to: Ms) {
        for follower in &self.0 {
            let line = timeline.lines.iter_mut().find(|line| line.number == follower.line);
            if let Some(Line { when: When::At(time) | When::After(time), .. }) = line {
                time.value = follower.time(to);
            }
        }
        if !self.0.is_empty() {
            settle_lengths(timeline);
        }
    }
}

impl Follower {
    fn time(self, handle_value: Ms) -> Ms {
        let time = (i64::from(handle_value.0) + self.lead).max(0);
        u32::try_from(time).map_or(Ms::MAX, Ms).min(Ms::MAX)
    }
}

fn written_time(line: &Line) -> Option<Spanned<Ms>> {
    match line.when {
        When::At(time) | When::After(time) => Some(time),
        When::Next(_) => None,
    }
}
