//! A timeline has no statement for a program's `check`, or for a `try acquire` that is turned away. In a run of a
//! program, a line such as `expect L holder = A at 1s  # A check: granted` stands in for each. This module writes those
//! comments, and reads them back for the picture.

use super::code::Reply;
use crate::{
    Run,
    ids::{ClientId, LockId},
    lease::Denied,
    sim::{Event, EventId, EventKind},
    time::Ms,
    timeline::{
        Parsed,
        ast::{Expect, FinalClaim},
        spell_name,
    },
};

/// A request that only an `expect` line tells of.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct StandIn {
    at: Ms,
    client: ClientId,
    lock: LockId,
    /// Who held the lock when the line was written.
    holder: Option<ClientId>,
    kind: EventKind,
}

pub(crate) const CHECK: &str = "check";
pub(crate) const TRY_ACQUIRE: &str = "try acquire";

/// The comment of such a line, without its `#`.
pub(crate) fn comment(worker: &str, request: &str, reply: Reply) -> String {
    let answer = match reply {
        Reply::Granted => "granted",
        Reply::Unanswered => "reply lost",
        _ => "denied",
    };
    format!("{} {request}: {answer}", spell_name(worker))
}

impl StandIn {
    /// All of a timeline, in the order of their lines.
    #[must_use]
    pub fn all(parsed: &Parsed) -> Vec<Self> {
        let expects = parsed.timeline.expects.iter();
        expects.filter_map(|expect| Self::read(parsed, expect)).collect()
    }

    fn read(parsed: &Parsed, expect: &Expect) -> Option<Self> {
        let FinalClaim::Holder(lock, holder, Some(at)) = expect.kind else { return None };
        let line_end = parsed.whole_line(expect.number).end;
        let rest = parsed.text().get(expect.span.end as usize..line_end as usize)?;
        let written = rest.trim().strip_prefix('#')?.trim_start();

        let mut workers = (0..).map(ClientId).zip(&parsed.timeline.cast.clients);
        workers.find_map(|(client, name)| {
            let says = |request, reply| written == comment(name, request, reply);
            let kind = if says(CHECK, Reply::Granted) {
                EventKind::Checked { client, lock, holds: true }
            } else if says(CHECK, Reply::Denied) {
                EventKind::Checked { client, lock, holds: false }
            } else if says(CHECK, Reply::Unanswered) {
                EventKind::CheckUnanswered { client, lock }
            } else if says(TRY_ACQUIRE, Reply::Denied) {
                EventKind::Denied { client, lock, reason: Denied::Held { by: holder? } }
            } else {
                return None;
            };
            Some(Self { at, client, lock, holder, kind })
        })
    }

    /// The requests as events. Each has the id of the run's last event up to then.
    #[must_use]
    pub fn events(all: &[Self], run: &Run) -> Vec<Event> {
        all.iter().filter_map(|stand_in| stand_in.event(run)).collect()
    }

    /// `None` if a reader has changed the run so that the line is no longer true.
    fn event(self, run: &Run) -> Option<Event> {
        let Self { at, client, lock, holder, kind } = self;
        let mut leases = run.leases.iter();
        let lease =
            leases.rfind(|lease| lease.lock == lock && lease.from <= at && at < lease.until);
        let mut pauses = run.pauses.iter();
        let is_paused =
            pauses.any(|pause| pause.client == client && pause.from < at && at < pause.until);
        if is_paused || lease.map(|lease| lease.client) != holder {
            return None;
        }

        let earlier = &run.events[..run.events.partition_point(|event| event.at <= at)];
        let id = earlier.last().map_or(EventId(0), |event| event.id);
        Some(Event { id, at, line: None, kind, causes: Vec::new(), changes: Vec::new() })
    }
}
