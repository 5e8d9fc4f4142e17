//! Notices a worker that polls or sends a heartbeat, so that its requests don't make endless runs.
//!
//! Until a worker writes or gets a new answer, a denied request counts once, and any other counts twice.

use super::request::{Reply, Request};
use crate::time::Ms;

/// The longest that a request takes to arrive if its worker polls without sleeping.
const LATENCY_MAX: Ms = Ms(100);

/// The requests of one worker since it last wrote, or got a new answer.
#[derive(Default)]
pub(super) struct Repeats {
    seen: Vec<Seen>,
    /// How many of the worker's latest requests were repeats.
    pub(super) in_a_row: u32,
}

struct Seen {
    request: Request,
    answer: Answer,
    times: u32,
    answered_at: Ms,
    /// How long the latest one took to arrive.
    latency: Ms,
}

/// What a worker learns from a reply. A new token or a lease's new end is no news.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Answer {
    Yes,
    No,
    Denied,
    Version(u32),
}

impl Answer {
    fn of(reply: &Reply) -> Self {
        match reply {
            Reply::Denied(_) => Self::Denied,
            Reply::Rejected(_) | Reply::Recorded(None) => Self::No,
            Reply::Row(row) => Self::Version(row.version),
            Reply::Lease(_)
            | Reply::Token(_)
            | Reply::Raised
            | Reply::Written(_)
            | Reply::Recorded(Some(_))
            | Reply::Lost => Self::Yes,
        }
    }

    fn counted_times(self) -> u32 {
        if self == Self::Denied { 1 } else { 2 }
    }
}

impl Repeats {
    fn find(&mut self, request: &Request) -> Option<&mut Seen> {
        self.seen.iter_mut().find(|seen| seen.request.is_like(request))
    }

    /// Whether this request is a repeat unless its answer is new.
    pub(super) fn expects(&mut self, request: &Request) -> bool {
        self.find(request).is_some_and(|seen| seen.times >= seen.answer.counted_times())
    }

    /// How long a request that is sent now takes to arrive. Usually no time, but a loop without a sleep has to let
    /// virtual time pass, or no lease would ever expire.
    pub(super) fn latency(&mut self, now: Ms, request: &Request) -> Ms {
        let Some(seen) = self.find(request).filter(|seen| seen.answered_at == now) else {
            return Ms::ZERO;
        };
        seen.latency = Ms(seen.latency.0 * 2).clamp(Ms(1), LATENCY_MAX);
        seen.latency
    }

    /// Records an answer, and returns whether it's a repeat.
    pub(super) fn record(&mut self, now: Ms, request: &Request, reply: &Reply) -> bool {
        let is_repeat = self.count(now, request, reply);
        self.in_a_row = if is_repeat { self.in_a_row + 1 } else { 0 };
        is_repeat
    }

    fn count(&mut self, now: Ms, request: &Request, reply: &Reply) -> bool {
        if reply.has_written() {
            self.seen.clear();
            return false;
        }

        let answer = Answer::of(reply);
        match self.find(request) {
            Some(seen) if seen.answer == answer => {
                seen.times += 1;
                seen.answered_at = now;
                return seen.times > answer.counted_times();
            }
            Some(_) => self.seen.clear(),
            None => {}
        }
        self.seen.push(Seen {
            request: request.clone(),
            answer,
            times: 1,
            answered_at: now,
            latency: Ms::ZERO,
        });
        false
    }
}
