//! Changes one number of a story, and moves the lines that depend on it.
//!
//! The old run shows what each line waited for (`dependencies`). The simulator says when those things happen with the
//! new number (`milestones`), and the new times are written into the text (`rewrite`).

mod denials;
mod dependencies;
mod milestones;
mod rewrite;

pub use rewrite::{MovedLine, Rescheduled};

use super::{
    drag::Handle,
    flip::{Flip, outcome_flips},
};
use crate::{
    run::{self, Run},
    sim::{Spans, Trace, simulate},
    time::Ms,
    timeline::{
        ast::{Span, Spanned, Timeline, When, settle_lengths},
        grammar::{Parsed, parse_as_typed},
        words::Edit,
    },
};
use denials::{add_checks, denied_write_lines};
use dependencies::Dependencies;
use milestones::Milestones;
use rewrite::OldTimes;

/// A moved line can change how long a lease lasts, and so move further lines. This limits the length of such a chain.
const ROUNDS_MAX: usize = 32;

/// One number of a story, with the lines that depend on it:
///
/// - A client that waited for a lease to end moves with that end, and so does all that it does under its grant.
/// - What a client does after its own pause, job or partition moves with the end of that.
/// - A client that's now denied the lock sends no write: its `write` becomes `check then write`.
/// - Every other line keeps its time, wherever it stands in the text.
///
/// Keep the same `Rescheduler` for a whole drag, so that dragging back gives the first text again.
///
/// ```
/// use fencelab::{edit::{drag::{HandleKind, handles}, reschedule::Rescheduler}, time::Ms, timeline::parse};
///
/// let parsed = parse("lock L lease 10s\n0s A acquire\n11s B acquire\n12s B renew\n13s A pause 1s");
/// let run = fencelab::run(&parsed.timeline);
/// let all = handles(&parsed.timeline, &run);
/// let lease = all.iter().find(|handle| handle.kind == HandleKind::LeaseEnd).unwrap();
/// let longer = Rescheduler::new(&parsed, &run, lease).set(Ms(30_000));
/// assert_eq!(longer.text, "lock L lease 30s\n0s A acquire\n31s B acquire\n32s B renew\n13s A pause 1s");
/// assert_eq!(longer.moved.len(), 2);
/// ```
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Rescheduler {
    parsed: Parsed,
    handle: Handle,
    old_times: OldTimes,
    milestones: Milestones,
    dependencies: Dependencies,
    /// Whether the story is about a client that writes although it was denied the lock.
    ignores_denials: bool,
}

/// A story whose lines are all where they belong.
struct Settled {
    timeline: Timeline,
    trace: Trace,
    /// The edits that keep denied clients from writing.
    checks: Vec<Edit>,
}

impl Rescheduler {
    /// Finds out what depends on one of this run's handles.
    #[must_use]
    pub fn new(parsed: &Parsed, run: &Run, handle: &Handle) -> Self {
        let timeline = &parsed.timeline;
        let milestones = Milestones::of(timeline, &run.starts, &run.events, &run.leases);
        let dependencies = Dependencies::of(timeline, &run.starts, &milestones, handle);
        Self {
            parsed: parsed.clone(),
            handle: *handle,
            old_times: OldTimes::of(timeline, run),
            milestones,
            dependencies,
            ignores_denials: !denied_write_lines(&run.events).is_empty(),
        }
    }

    /// The story in which the number has this value.
    #[must_use]
    pub fn set(&self, value: Ms) -> Rescheduled {
        let value = value.clamp(self.handle.min, Ms::MAX);
        if value == self.handle.value {
            return Rescheduled { text: self.parsed.text().to_owned(), moved: Vec::new() };
        }

        let Settled { trace, checks, .. } = self.settle(value);
        self.old_times.rewrite(&self.parsed, &self.handle, value, &trace, checks)
    }

    /// The values at which [`Self::set`] changes the outcome. `run` and `handle` are those of the latest text, and
    /// decide how far the search goes.
    #[must_use]
    pub fn flips(&self, run: &Run, handle: &Handle) -> Vec<Flip> {
        outcome_flips(&self.parsed, run, handle, &|value| {
            let Settled { timeline, trace, .. } = self.settle(value);
            run::of_trace(&timeline, trace).outcome
        })
    }

    /// Moves lines and simulates, until each line is where it belongs in that very run.
    fn settle(&self, value: Ms) -> Settled {
        let mut timeline = self.parsed.timeline.clone();
        if self.handle.retime(&mut timeline, value).is_none() {
            let text = self.parsed.text();
            let edited = parse_as_typed(&self.handle.edit(text, value.min(Ms::MAX)).apply(text));
            if edited.timeline.lines.len() == timeline.lines.len() {
                timeline = edited.timeline;
            }
        }

        let position = self.handle.anchor.plus(value);
        let mut milestones = self.milestones.expected(&timeline, &self.handle, value);
        let mut starts = self.dependencies.starts(&milestones, position);
        let mut trace = simulate_at(&mut timeline, &starts);
        for _ in 0..ROUNDS_MAX {
            let leases = Spans::of(&trace.events).leases;
            milestones.update(&Milestones::of(&timeline, &starts, &trace.events, &leases));
            let better = self.dependencies.starts(&milestones, position);
            if better == starts {
                break;
            }
            starts = better;
            trace = simulate_at(&mut timeline, &starts);
        }

        let denied =
            if self.ignores_denials { Vec::new() } else { denied_write_lines(&trace.events) };
        let checks = add_checks(&mut timeline, &self.parsed, &denied);
        if !checks.is_empty() {
            trace = simulate(&timeline);
        }
        Settled { timeline, trace, checks }
    }
}

/// Gives each line its time, and simulates. A line that waits for an event keeps waiting.
fn simulate_at(timeline: &mut Timeline, starts: &[Ms]) -> Trace {
    for (line, start) in timeline.lines.iter_mut().zip(starts) {
        if !line.statement.waits() {
            line.when = When::At(Spanned { value: *start, span: Span::default() });
        }
    }
    settle_lengths(timeline);
    simulate(timeline)
}
