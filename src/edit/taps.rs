//! Tells a story by tapping: each tap edits the timeline's text, and a step comes one second after the last.
//!
//! The text is the whole story. A pause or a crash has no length until its worker is back, and `now 12s` says how far
//! time has gone.

mod offers;
mod past;
mod position;
mod start_over;
mod statements;
mod workers;
mod writes;

pub use position::Position;
pub use start_over::{only_scene, without_expects, without_steps};

use super::{
    drag::{HandleKind, handles},
    insert,
    reschedule::Rescheduler,
};
use crate::{
    Run,
    ids::{ClientId, LockId, RowId, StoreId},
    sim::{Event, EventKind, Moment},
    time::Ms,
    timeline::{
        ast::{Action, ClientFault, LockFault, Span, Statement, StoreFault, Timeline},
        editor::{append_to_line, set_time},
        grammar::{Parsed, parse_as_typed},
        words::{Edit, spells},
    },
};
use position::{last_start, with_now};
use std::{borrow::Cow, cmp::Reverse};

/// How long a step takes.
const STEP: Ms = Ms(1_000);

/// What a reader taps.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Tap {
    /// A button of the worker with this name. An id wouldn't do, since the text may not have that worker yet.
    Worker(String, WorkerAction),
    /// A fault of a lock.
    Lock(LockId, LockFault),
    /// A fault of a store.
    Store(StoreId, StoreFault),
    /// One second passes.
    Wait,
    /// Time passes until the next lease expires.
    UntilExpiry,
    /// Another worker joins the story.
    AddWorker,
    /// A worker leaves the story, and so do its steps.
    RemoveWorker(String),
    /// A lock's leases get this length. The steps that waited for one move along.
    Lease(LockId, Ms),
    /// Another setting changes, and the same steps run again.
    Setting(Edit),
}

/// What a worker's button does.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum WorkerAction {
    /// Asks for the lock.
    Acquire(LockId),
    /// Renews its lease.
    Renew(LockId),
    /// Releases the lock.
    Release(LockId),
    /// Reads the row.
    Read(StoreId, RowId),
    /// Shows the row its token.
    Raise(StoreId, RowId),
    /// Writes [`Taps::value`] to the row.
    Write(StoreId, RowId),
    /// Sends that write on a way that takes longer than a lease.
    WriteSlowly(StoreId, RowId),
    /// Checks its lock, and sends that write a moment later.
    CheckThenWrite(StoreId, RowId),
    /// Sends its last write again.
    Retry,
    /// Does a job.
    Work,
    /// Pauses the worker until [`Self::Wake`].
    Pause,
    /// Ends the worker's pause.
    Wake,
    /// Crashes the worker until [`Self::Restart`].
    Crash,
    /// Starts a crashed worker again.
    Restart,
    /// Cuts the worker off from every lock and store, until [`Self::Heal`].
    Partition,
    /// Ends that partition.
    Heal,
    /// Sets the worker's clock back.
    SetClockBack,
}

/// The story after a tap.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Tapped {
    /// The timeline's text.
    pub text: String,
    /// The time that the tap has led to, if some line starts later. Otherwise, the text tells: see [`Position::of`].
    pub midway: Option<Ms>,
}

/// The taps that are possible at one position of a run.
pub struct Taps<'a> {
    parsed: &'a Parsed,
    run: &'a Run,
    position: Position,
    /// The text's timeline, with more workers if it has too few.
    timeline: Cow<'a, Timeline>,
    moment: Moment,
    earlier_story: Option<&'a Timeline>,
}

impl<'a> Taps<'a> {
    /// `earlier_story` is the timeline from before [`without_steps`]. Workers write what they wrote there, if it has
    /// the same locks and stores.
    #[must_use]
    pub fn new(
        parsed: &'a Parsed,
        run: &'a Run,
        position: Position,
        earlier_story: Option<&'a Timeline>,
    ) -> Self {
        let earlier_story =
            earlier_story.filter(|earlier| has_same_machines(earlier, &parsed.timeline));
        Self {
            parsed,
            run,
            position,
            timeline: workers::with_enough(&parsed.timeline, earlier_story),
            moment: Moment::after(position.past(run)),
            earlier_story,
        }
    }

    /// The state of all locks, workers and rows.
    #[must_use]
    pub fn moment(&self) -> &Moment {
        &self.moment
    }

    /// The workers' names as the text has them, by [`ClientId`]. The last ones may not be in the text yet.
    #[must_use]
    pub fn workers(&self) -> &[String] {
        &self.timeline.cast.clients
    }

    /// The story after this tap. `None` if it isn't [allowed](Self::allows).
    #[must_use]
    pub fn apply(&self, tap: &Tap) -> Option<Tapped> {
        let at = self.time_of(tap).filter(|_| self.allows(tap))?;
        let midway = Some(at).filter(|at| *at < last_start(self.run));
        let text = self.parsed.text();
        let text = match tap {
            Tap::Lease(lock, length) => self.with_moved_now(self.with_lease(*lock, *length)),
            Tap::Setting(edit) => edit.apply(text),
            Tap::AddWorker => self.add_worker()?.apply(text),
            Tap::RemoveWorker(name) => self.without_worker(name)?,
            Tap::Worker(..) | Tap::Lock(..) | Tap::Store(..) | Tap::Wait | Tap::UntilExpiry => {
                let line =
                    self.statement(tap).map(|words| insert(self.parsed, self.run, &words, at));
                let text =
                    apply_all(text, line.into_iter().chain(self.end_absence(tap, at)).collect());
                if midway.is_some() { text } else { with_now(&text, at) }
            }
        };
        Some(Tapped { text, midway })
    }

    fn worker(&self, name: &str) -> Option<ClientId> {
        let mut workers = (0..).map(ClientId).zip(self.workers());
        workers.find(|(_, own)| *own == name).map(|(worker, _)| worker)
    }

    fn past(&self) -> &'a [Event] {
        self.position.past(self.run)
    }

    fn time_of(&self, tap: &Tap) -> Option<Ms> {
        let now = self.position.at;
        let is_first = self.timeline.lines.is_empty() && now == Ms::ZERO;
        match tap {
            Tap::Worker(..) | Tap::Lock(..) | Tap::Store(..) if is_first => Some(now),
            Tap::Worker(..) | Tap::Lock(..) | Tap::Store(..) | Tap::Wait => Some(now.plus(STEP)),
            Tap::UntilExpiry => self.next_expiry().map(|event| event.at),
            Tap::AddWorker | Tap::RemoveWorker(_) | Tap::Lease(..) | Tap::Setting(_) => Some(now),
        }
    }

    /// The next expiry of a lease, if some lock is held.
    fn next_expiry(&self) -> Option<&Event> {
        let mut future = self.run.events.iter().skip(self.position.seen);
        future.find(|event| match event.kind {
            EventKind::LeaseExpired { lock, .. } => self.moment.grant(lock).is_some(),
            _ => false,
        })
    }

    /// If the tap wakes or restarts a worker: gives its pause or its crash the length that it has had.
    fn end_absence(&self, tap: &Tap, at: Ms) -> Option<Edit> {
        let Tap::Worker(name, WorkerAction::Wake | WorkerAction::Restart) = tap else {
            return None;
        };
        let worker = self.worker(name)?;
        let began = self.past().iter().rfind(|event| {
            matches!(event.kind, EventKind::Paused { client, .. } | EventKind::Crashed { client, .. } if client == worker)
        })?;
        let line = self.timeline.lines.iter().find(|line| Some(line.number) == began.line)?;
        let (written, keeps_token) = match line.statement {
            Statement::Do(_, Action::Pause(length)) => (length.span, false),
            Statement::ClientFault(_, ClientFault::Crash { length, keeps_token }) => {
                (length.span, keeps_token)
            }
            _ => return None,
        };

        let text = self.parsed.text();
        let length = at.minus(began.at);
        if written != Span::default() {
            return Some(set_time(text, written, length));
        }
        if !keeps_token {
            let span = Span { start: line.span.end, ..line.span };
            return Some(Edit { span, text: format!(" {length}") });
        }
        let mut spans = self.parsed.pieces.iter().map(|piece| piece.span);
        let keeps =
            spans.rfind(|span| span.end <= line.span.end && spells(span.of(text), "keeps"))?;
        Some(Edit { span: Span { end: keeps.start, ..keeps }, text: format!("{length} ") })
    }

    /// After the steps have moved, `now` stays as far behind the last one as it was.
    fn with_moved_now(&self, text: String) -> String {
        let Some(now) = self.parsed.figure().now else { return text };
        let waited = now.at.minus(last_start(self.run));
        let moved_run = crate::run(&parse_as_typed(&text).timeline);
        with_now(&text, last_start(&moved_run).plus(waited))
    }

    fn with_lease(&self, lock: LockId, length: Ms) -> String {
        let text = self.parsed.text();
        let spec = &self.timeline.locks[lock.index()];
        let mut all = handles(&self.parsed.timeline, self.run).into_iter();
        match all.find(|handle| handle.kind == HandleKind::LeaseEnd && handle.line == spec.line) {
            Some(handle) => Rescheduler::new(self.parsed, self.run, &handle).set(length).text,
            None if spec.lease.span == Span::default() => {
                append_to_line(self.parsed, spec.line, &format!("lease {length}")).apply(text)
            }
            None => set_time(text, spec.lease.span, length).apply(text),
        }
    }
}

fn has_same_machines(one: &Timeline, other: &Timeline) -> bool {
    one.cast.locks == other.cast.locks && one.cast.stores == other.cast.stores
}

/// Of two edits at one place, the first one's text ends up last.
fn apply_all(text: &str, mut edits: Vec<Edit>) -> String {
    // From the end of the text backward, so that no edit moves the span of the next.
    edits.sort_by_key(|edit| Reverse(edit.span.start));
    edits.iter().fold(text.to_owned(), |text, edit| edit.apply(&text))
}
