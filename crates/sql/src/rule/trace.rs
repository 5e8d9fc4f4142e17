//! What has happened in one order, on either engine.

use super::{
    clock::more_than,
    engine::{Content, Effect},
    judge::FirstTry,
    plan::{Plan, Query},
    rows::{Rows, Table},
};
use crate::script::value::{Value, Values};
use std::{rc::Rc, time::Duration};

/// Something that a worker does, or that happens to it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Event {
    /// Its name.
    pub worker: String,
    /// What happens.
    pub kind: EventKind,
    /// All tables afterwards, if it changes any.
    pub tables: Option<Vec<Table>>,
}

/// What happens to a worker.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum EventKind {
    /// It gets the lock or, after `-- no lock`, just starts.
    Started {
        /// Its token, if there's a lock.
        token: Option<i64>,
        /// This is its second try, which nothing disturbs.
        is_again: bool,
    },
    /// Its lease expires while it's paused.
    Expired,
    /// It's paused for longer than this, by our clock. A shorter pause wouldn't go wrong.
    Paused(Duration),
    /// It waits for longer than this before it starts, or starts over.
    Delayed(Duration),
    /// It runs a statement.
    Ran {
        /// From 1.
        line: u32,
        /// Where it ends.
        last_line: u32,
        /// The statement, with its values filled in.
        text: String,
        /// It inserts, updates or deletes. Otherwise, it only reads.
        writes: bool,
        /// How many rows it has changed or found.
        rows: u64,
        /// The columns of the first row that it has returned.
        returned: Vec<(String, Value)>,
        /// The database's message, if it has refused the statement.
        violated: Option<String>,
    },
    /// It stops, because that statement has found or changed no row.
    Rejected {
        /// That undoes what its transaction had changed.
        rolls_back: bool,
    },
    /// It has reached the end of the script.
    Succeeded,
    /// It never hears of that step, and will send it again.
    AnswerLost,
    /// It crashes.
    Crashed,
    /// On a server, it runs a statement that has no row count, such as `SET` or `LOCK`.
    Sent {
        /// From 1.
        line: u32,
        /// The statement, with its values filled in.
        text: String,
        /// The server's message, if it has refused it.
        violated: Option<String>,
    },
    /// On a server, its statement waits for a lock.
    Waits {
        /// From 1.
        line: u32,
        /// The statement, with its values filled in.
        text: String,
        /// The workers that are in its way. If the server doesn't say, all that may be.
        holders: Vec<String>,
    },
    /// On a server, its statement on this line has taken a snapshot, and has yet to take its lock.
    PausedInside(u32),
    /// On a server, another worker goes on while its writes aren't committed.
    Uncommitted,
    /// It commits those writes.
    Committed,
}

impl EventKind {
    /// `outcome` has the rows, or the message with which the statement was refused.
    pub(crate) fn ran(query: &Query, values: &Values, outcome: &Result<Rows, String>) -> Self {
        let text = query.statement.with_values(values);
        let violated = outcome.clone().err();
        if !query.counts_rows {
            return Self::Sent { line: query.line(), text, violated };
        }
        let rows = outcome.clone().unwrap_or_default();
        Self::Ran {
            line: query.line(),
            last_line: query.statement.last_line(),
            text,
            writes: query.writes,
            rows: query.count(&rows),
            returned: rows.columns.into_iter().zip(rows.rows.into_iter().flatten()).collect(),
            violated,
        }
    }

    fn ends_try(&self) -> bool {
        matches!(self, Self::Rejected { .. } | Self::Succeeded | Self::Crashed)
    }

    /// The line of its statement, if it has one.
    #[must_use]
    pub fn line(&self) -> Option<u32> {
        match self {
            Self::Ran { line, .. }
            | Self::Sent { line, .. }
            | Self::Waits { line, .. }
            | Self::PausedInside(line) => Some(*line),
            _ => None,
        }
    }
}

/// One statement of a step.
pub(crate) struct StatementRun {
    /// Its place in the plan.
    pub(crate) query: usize,
    /// What the worker knew before it.
    pub(crate) values: Values,
    /// The worker had read its `:now` before a long pause.
    pub(crate) has_stale_now: bool,
    pub(crate) before: Content,
    pub(crate) effect: Rc<Effect>,
}

/// A statement that has run, with what it takes to find the cause.
pub(crate) struct Executed {
    pub(crate) worker: usize,
    pub(crate) run: StatementRun,
    pub(crate) is_retry: bool,
    /// Another worker has got the lock since its own worker did.
    pub(crate) is_late: bool,
    /// We know that this statement has made the change between its two contents, and no other one.
    pub(crate) is_certain: bool,
    /// Its step wasn't rolled back.
    pub(crate) is_committed: bool,
    /// It has rejected its worker.
    pub(crate) rejects: bool,
    /// It has waited for a lock, before any write of its own transaction. This was committed when
    /// it went on.
    pub(crate) after_wait: Option<Content>,
    /// The fault that follows it.
    pub(crate) fault: Option<EventKind>,
}

impl Executed {
    /// Whether it has changed the tables for good.
    pub(crate) fn is_change(&self) -> bool {
        self.is_committed && self.run.before != self.run.effect.content
    }
}

/// Workers are given by their index.
#[derive(Default)]
pub(crate) struct Trace {
    pub(crate) events: Vec<Event>,
    pub(crate) executed: Vec<Executed>,
    /// A worker has started while another one was running.
    pub(crate) has_overlap: bool,
    /// The name of each worker that has had a long pause, and how many statements had run by then.
    pub(crate) pauses: Vec<(String, usize)>,
    /// In a race: the first line that has no pause inside it.
    pub(crate) race_line: Option<u32>,
    /// The first worker that goes on after its `GET_LOCK` has timed out, and the line of that statement.
    pub(crate) lock_timeout: Option<(usize, u32)>,
    /// After the last event.
    pub(crate) content: Content,
    /// In the order of their grants or, without those, of their starts.
    pub(crate) first_tries: Vec<FirstTry>,
    /// The workers that have got to the end at any try.
    pub(crate) succeeded: Vec<usize>,
}

impl Trace {
    /// Tells that time passes before the next event, which is `mover`'s. The engines let it pass as
    /// late as they can. A reader expects it where a worker stops, so the event moves up.
    pub(crate) fn add_wait(&mut self, plan: &Plan, mover: &str, wait: Duration) {
        if wait.is_zero() {
            return;
        }
        let last_reading = self.events.iter().rposition(|event| {
            let mut readers = plan.queries.iter().filter(|query| query.reads_clock);
            readers.any(|query| event.kind.line() == Some(query.line()))
        });
        let earliest = last_reading.map_or(0, |place| place + 1);
        let length = more_than(wait);
        let paused = self.last_event_of_paused_worker(mover);
        let (place, worker, kind) = match (paused, self.start_of_try(mover)) {
            (Some(last), _) => {
                (earliest.max(last + 1), &*self.events[last].worker, EventKind::Paused(length))
            }
            (None, None) => (self.events.len(), mover, EventKind::Delayed(length)),
            (None, Some(start)) if start >= earliest => (start, mover, EventKind::Delayed(length)),
            (None, Some(start)) => {
                let last = self.events.iter().rposition(|event| event.worker == mover);
                (earliest.max(last.unwrap_or(start) + 1), mover, EventKind::Paused(length))
            }
        };
        let event = Event { worker: worker.to_owned(), kind, tables: None };
        if matches!(event.kind, EventKind::Paused(_)) {
            self.pauses.push((event.worker.clone(), self.executed.len()));
        }
        self.events.insert(place, event);
    }

    /// A worker is about to send a `:now` from before the last long pause, so that pause was its own.
    /// Another worker's may have been at the same time.
    pub(crate) fn add_stale_reading(&mut self, worker: &str) {
        let Some(pause) =
            self.events.iter().rposition(|event| matches!(event.kind, EventKind::Paused(_)))
        else {
            return;
        };
        let other = self.events[pause].worker.clone();
        if other == worker {
            return;
        }
        let event = Event { worker: worker.to_owned(), ..self.events[pause].clone() };
        let own_last = self.events.iter().rposition(|event| event.worker == worker).unwrap_or(0);
        self.events.insert(pause.max(own_last) + 1, event);
        self.pauses.push((worker.to_owned(), self.executed.len()));
        let before_pause = self.events[..pause].iter().rfind(|event| event.worker == other);
        if before_pause.is_some_and(|event| matches!(event.kind, EventKind::Started { .. })) {
            self.events.remove(pause);
            self.pauses.retain(|(name, _)| *name != other);
        }
    }

    /// Of the other workers that could go on, that of the one that has acted last. One that has only
    /// started is less likely to matter.
    fn last_event_of_paused_worker(&self, mover: &str) -> Option<usize> {
        let mut seen = vec![mover];
        let mut only_started = None;
        for (place, event) in self.events.iter().enumerate().rev() {
            if seen.contains(&&*event.worker) {
                continue;
            }
            seen.push(&event.worker);
            match event.kind {
                EventKind::Started { .. } => only_started = only_started.or(Some(place)),
                EventKind::Waits { .. } => {}
                _ if event.kind.ends_try() => {}
                _ => return Some(place),
            }
        }
        only_started
    }

    /// The event with which a worker's try has begun, if it's still running.
    fn start_of_try(&self, worker: &str) -> Option<usize> {
        let last = self.events.iter().rposition(|event| {
            let starts = matches!(event.kind, EventKind::Started { .. });
            event.worker == worker && (starts || event.kind.ends_try())
        });
        last.filter(|place| !self.events[*place].kind.ends_try())
    }
}
