//! Tells a story by tapping: each tap becomes a line of the timeline, one second after the last.
//!
//! A pause that a tap starts has no end yet, but its line needs a length. So it always ends a second from now, and each
//! later tap makes it longer, until "Wake".

mod position;
mod start_over;
mod statements;

pub use position::Position;
pub use start_over::{without_expects, without_steps};

use super::{insert, suggestion::Scene};
use crate::{
    Run,
    ids::{ClientId, LockId, RowId, StoreId},
    sim::{Event, EventKind, Moment, Place},
    time::Ms,
    timeline::{
        ast::{Action, ClientSpec, Statement, Timeline},
        editor::set_time,
        grammar::Parsed,
        words::{Edit, spell_name},
    },
};
use std::{borrow::Cow, cmp::Reverse};

/// How long a tap takes.
const STEP: Ms = Ms(1_000);

/// A story needs two workers to go wrong.
const WORKERS_MIN: usize = 2;

/// What a reader taps.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Tap {
    /// A button of the worker with this name. An id wouldn't do, since the text may not have that worker yet.
    Worker(String, WorkerAction),
    /// One second passes.
    Wait,
    /// Time passes until the next lease expires.
    UntilExpiry,
}

/// What a worker's button does.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum WorkerAction {
    /// Asks for the lock.
    Acquire(LockId),
    /// Reads the row.
    Read(StoreId, RowId),
    /// Writes [`Taps::value`] to the row.
    Write(StoreId, RowId),
    /// Pauses the worker until [`Self::Wake`].
    Pause,
    /// Ends the worker's pause.
    Wake,
    /// Releases the lock.
    Release(LockId),
}

/// The story after a tap.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Tapped {
    /// The timeline's text.
    pub text: String,
    /// The time that the tap has led to.
    pub at: Ms,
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
        Self {
            parsed,
            run,
            position,
            timeline: with_enough_workers(&parsed.timeline),
            moment: Moment::after(position.past(run)),
            earlier_story: earlier_story
                .filter(|earlier| has_same_machines(earlier, &parsed.timeline)),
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

    /// Whether the tap would do anything.
    #[must_use]
    pub fn allows(&self, tap: &Tap) -> bool {
        // A pause has to end after the tap, and no time is later than the maximum.
        if self.time_of(tap).is_none_or(|at| at.plus(STEP) >= Ms::MAX) {
            return false;
        }
        let Tap::Worker(name, action) = tap else { return true };
        let Some(worker) = self.worker(name) else { return false };

        let is_paused = self.moment.paused_until(worker).is_some();
        let is_running = !is_paused && self.moment.crashed_until(worker).is_none();
        match *action {
            WorkerAction::Wake => is_paused,
            WorkerAction::Acquire(_) | WorkerAction::Read(..) | WorkerAction::Pause => is_running,
            WorkerAction::Write(store, row) => is_running && self.may_write(worker, store, row),
            WorkerAction::Release(lock) => is_running && self.moment.belief(worker, lock).is_some(),
        }
    }

    /// The story after this tap. `None` if it isn't [allowed](Self::allows).
    #[must_use]
    pub fn apply(&self, tap: &Tap) -> Option<Tapped> {
        let at = self.time_of(tap).filter(|_| self.allows(tap))?;
        let woken = match tap {
            Tap::Worker(name, WorkerAction::Wake) => self.worker(name),
            _ => None,
        };

        let mut edits = self.pause_edits(at, woken);
        if let Some(statement) = self.statement(tap, at) {
            edits.push(insert(self.parsed, self.run, &statement, at));
        }
        // From the end of the text backward, so that no edit moves the span of the next.
        edits.sort_by_key(|edit| Reverse(edit.span.start));
        let mut text = self.parsed.text().to_owned();
        for edit in edits {
            text = edit.apply(&text);
        }
        Some(Tapped { text, at })
    }

    fn worker(&self, name: &str) -> Option<ClientId> {
        let mut workers = (0..).map(ClientId).zip(self.workers());
        workers.find(|(_, own)| *own == name).map(|(worker, _)| worker)
    }

    fn time_of(&self, tap: &Tap) -> Option<Ms> {
        let is_first = self.timeline.lines.is_empty() && self.position.at == Ms::ZERO;
        match tap {
            Tap::Worker(..) if is_first => Some(Ms::ZERO),
            Tap::Worker(..) | Tap::Wait => Some(self.position.at.plus(STEP)),
            Tap::UntilExpiry => self.next_expiry().map(|event| event.at),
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

    /// The line that a tap adds. Time passes without one.
    fn statement(&self, tap: &Tap, at: Ms) -> Option<String> {
        let (name, action) = match tap {
            Tap::Worker(name, action) => (name, *action),
            Tap::Wait => return None,
            Tap::UntilExpiry => {
                let is_expiry = |kind: &EventKind| matches!(kind, EventKind::LeaseExpired { .. });
                return self.may_wait_for(is_expiry).then(|| "lease expires".to_owned());
            }
        };
        let worker = self.worker(name)?;
        let scene = self.scene();
        let words = match action {
            WorkerAction::Acquire(lock) => scene.with_lock("acquire", " ", lock),
            WorkerAction::Release(lock) => scene.with_lock("release", " ", lock),
            WorkerAction::Read(store, row) => scene.read(store, row),
            WorkerAction::Write(store, row) => self.write(worker, store, row),
            WorkerAction::Pause => {
                let until = at.max(self.last_start()).plus(STEP);
                format!("pause {}", until.minus(at))
            }
            WorkerAction::Wake => {
                let resumed = EventKind::Resumed { client: worker };
                self.may_wait_for(|kind| *kind == resumed).then(|| "resumes".to_owned())?
            }
        };
        Some(format!("{} {words}", spell_name(name)))
    }

    /// Whether a new line such as `lease expires` would mean the next such event. It takes the first one that has no line.
    fn may_wait_for(&self, is_meant: impl Fn(&EventKind) -> bool) -> bool {
        let mut past = self.position.past(self.run).iter();
        let all_have_lines = past.all(|event| event.line.is_some() || !is_meant(&event.kind));
        all_have_lines && self.position.at >= self.last_start()
    }

    /// Ends the pause of the `woken` worker at this time, and makes the pauses without an end outlast it.
    fn pause_edits(&self, at: Ms, woken: Option<ClientId>) -> Vec<Edit> {
        let mut edits = Vec::new();
        for worker in (0..).map(ClientId).take(self.workers().len()) {
            let Some(until) = self.moment.paused_until(worker) else { continue };
            if woken == Some(worker) {
                edits.extend(self.pause_edit(worker, at));
            } else if until <= at && self.is_open_pause(worker, until) {
                edits.extend(self.pause_edit(worker, at.plus(STEP)));
            }
        }
        edits
    }

    /// Whether nothing in the text depends on when this pause ends.
    fn is_open_pause(&self, worker: ClientId, until: Ms) -> bool {
        let missed_line = |event: &Event| {
            event.at == until && event.line.is_some() && event.kind.place() == Place::Client(worker)
        };
        self.last_start() < until && !self.run.events.iter().any(missed_line)
    }

    /// When the text's last line starts.
    fn last_start(&self) -> Ms {
        self.run.starts.iter().copied().max().unwrap_or_default()
    }

    fn pause_edit(&self, worker: ClientId, until: Ms) -> Option<Edit> {
        let paused = self.position.past(self.run).iter().rfind(
            |event| matches!(event.kind, EventKind::Paused { client, .. } if client == worker),
        )?;
        let line = self.timeline.lines.iter().find(|line| Some(line.number) == paused.line)?;
        let Statement::Do(_, Action::Pause(length)) = &line.statement else { return None };
        Some(set_time(self.parsed.text(), length.span, until.minus(paused.at)))
    }

    fn scene(&self) -> Scene<'_> {
        Scene { timeline: &self.timeline, past: self.position.past(self.run), moment: &self.moment }
    }
}

fn has_same_machines(one: &Timeline, other: &Timeline) -> bool {
    one.cast.locks == other.cast.locks && one.cast.stores == other.cast.stores
}

fn with_enough_workers(timeline: &Timeline) -> Cow<'_, Timeline> {
    // A new worker is called by a letter, which wouldn't fit beside an author's own names.
    let has_only_letters = timeline.cast.clients.iter().all(|name| name.len() == 1);
    let mut timeline = Cow::Borrowed(timeline);
    while has_only_letters && timeline.cast.clients.len() < WORKERS_MIN {
        let Some(name) = super::suggestion::free_letter(&timeline.cast) else { break };
        timeline.to_mut().cast.clients.push(name);
        timeline.to_mut().clients.push(ClientSpec::default());
    }
    timeline
}
