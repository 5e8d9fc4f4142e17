//! Names one run: how the workers start, and where the pause and the fault are. Its text is a failure's `replay`.

use super::plan::Fault;
use std::{cmp::Reverse, fmt};

/// How the workers start. The others follow `first` in the order of their list.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) struct Start {
    /// All start at once. Otherwise, each starts when those before it have ended, or are stopped and have lost their
    /// leases. Only that way does a worker that asks for the lock once get it during another's pause.
    pub(super) together: bool,
    pub(super) first: usize,
}

/// What a pause holds first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Hold {
    /// The request, before it arrives.
    Request,
    /// The lock service's yes.
    Reply,
}

/// One request of one worker.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) struct Point {
    pub(super) worker: usize,
    /// Counts the worker's requests from 1, without repeats.
    pub(super) request: u32,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Schedule {
    pub(super) start: Start,
    pub(super) pause: Option<(Hold, Point)>,
    /// The pause ends after this many other requests and expiries. Without it, the pause ends when nothing else can happen.
    pub(super) wake: Option<u32>,
    pub(super) fault: Option<(Fault, Point)>,
}

impl Schedule {
    pub(super) fn plain(start: Start) -> Self {
        Self { start, pause: None, wake: None, fault: None }
    }

    /// How many of the pause, the waking and the fault it places.
    pub(super) fn decisions(&self) -> usize {
        usize::from(self.pause.is_some())
            + usize::from(self.wake.is_some())
            + usize::from(self.fault.is_some())
    }

    /// Runs with less trouble come first, so that a failure needs all of its trouble. Late pauses come before early
    /// ones, because a worker writes last.
    fn rank(&self) -> impl Ord {
        let troubles = usize::from(self.pause.is_some()) + usize::from(self.fault.is_some());
        let hold = self.pause.map(|(hold, _)| hold);
        let place = self.pause.map(|(_, point)| (point.worker, Reverse(point.request)));
        (troubles, hold, self.start, place, self.wake, self.fault)
    }

    /// Reads what `Display` has written for a test with this many workers.
    pub(super) fn parse(text: &str, workers: usize) -> Option<Self> {
        let worker = |number: &str| {
            number.parse::<usize>().ok()?.checked_sub(1).filter(|index| *index < workers)
        };
        let point = |text: &str| {
            let (number, request) = text.split_once('.')?;
            Some(Point { worker: worker(number)?, request: request.parse().ok()? })
        };

        let mut parts = text.split(',').map(|part| part.trim().split_once(' '));
        let (how, first) = parts.next()??;
        let together = match how {
            "turns" => false,
            "together" => true,
            _ => return None,
        };
        let mut schedule = Self::plain(Start { together, first: worker(first)? });
        for part in parts {
            match part? {
                ("pause", place) => schedule.pause = Some((Hold::Request, point(place)?)),
                ("pause-after", place) => schedule.pause = Some((Hold::Reply, point(place)?)),
                ("wake", count) => schedule.wake = Some(count.parse().ok()?),
                (fault, place) => schedule.fault = Some((fault.parse().ok()?, point(place)?)),
            }
        }
        Some(schedule)
    }
}

impl Ord for Schedule {
    fn cmp(&self, other: &Self) -> std::cmp::Ordering {
        self.rank().cmp(&other.rank())
    }
}

impl PartialOrd for Schedule {
    fn partial_cmp(&self, other: &Self) -> Option<std::cmp::Ordering> {
        Some(self.cmp(other))
    }
}

impl fmt::Display for Point {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.worker + 1, self.request)
    }
}

/// Such as `turns 1, pause 1.3, wake 2, crash 2.4`.
impl fmt::Display for Schedule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let how = if self.start.together { "together" } else { "turns" };
        write!(f, "{how} {}", self.start.first + 1)?;
        match self.pause {
            Some((Hold::Request, point)) => write!(f, ", pause {point}")?,
            Some((Hold::Reply, point)) => write!(f, ", pause-after {point}")?,
            None => {}
        }
        if let Some(count) = self.wake {
            write!(f, ", wake {count}")?;
        }
        if let Some((fault, point)) = self.fault {
            write!(f, ", {fault} {point}")?;
        }
        Ok(())
    }
}
