//! Names one run: how the workers start, and where the pause and the fault are. Its text is a failure's `replay`.

use super::plan::Fault;
use crate::word::words;
use std::{
    cmp::{Ordering, Reverse},
    fmt,
};

/// How the workers start. The others follow `first` in the order of their list.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) struct Start {
    pub(super) pace: Pace,
    pub(super) first: usize,
}

words! {
    /// When the workers after the first one start.
    #[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
    pub enum Pace;

    /// Each starts when those before it have ended, or are stopped and have lost their leases. Only that way does a
    /// worker that asks for the lock once get it during another's pause.
    Turns = "turns",
    /// All start at once.
    Together = "together",
    /// As in turns, but a pause first lasts far longer. That outlasts the times that only the workers know, such as a
    /// timeout, or the end of a claim that they keep in a row.
    Late = "late",
}

/// A moment in one worker's code.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) struct Point {
    pub(super) worker: usize,
    /// Counts the worker's requests from 1, without repeats.
    pub(super) request: u32,
    /// The request has arrived, and its worker hasn't heard the reply. Otherwise, the request hasn't arrived.
    pub(super) is_after: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Schedule {
    pub(super) start: Start,
    pub(super) pause: Option<Point>,
    /// The chance at which the pause ends, from 1. Without it, the pause ends when nothing else can happen.
    pub(super) wake: Option<u32>,
    pub(super) fault: Option<(Fault, Point)>,
}

impl Schedule {
    pub(super) fn plain(start: Start) -> Self {
        Self { start, pause: None, wake: None, fault: None }
    }

    /// Where its pause and its fault are.
    pub(super) fn points(&self) -> impl Iterator<Item = Point> + use<> {
        self.pause.into_iter().chain(self.fault.map(|(_, point)| point))
    }

    /// Runs with less trouble come first, so that a failure needs all of its trouble. Late pauses come before early
    /// ones, because a worker writes last.
    fn rank(&self) -> impl Ord {
        let is_after = self.points().any(|point| point.is_after);
        let pause = self.pause.map(|point| (point.worker, Reverse(point.request), point.is_after));
        let troubles = (self.points().count(), is_after, self.pause.is_some());
        (troubles, self.start, pause, self.wake, self.fault)
    }

    /// Reads what `Display` has written for a test with this many workers.
    pub(super) fn parse(text: &str, workers: usize) -> Option<Self> {
        let worker = |number: &str| {
            number.parse::<usize>().ok()?.checked_sub(1).filter(|index| *index < workers)
        };
        let point = |text: &str| {
            let after = text.strip_prefix("after ");
            let (number, request) = after.unwrap_or(text).split_once('.')?;
            Some(Point {
                worker: worker(number)?,
                request: request.parse().ok()?,
                is_after: after.is_some(),
            })
        };

        let mut parts = text.split(',').map(|part| part.trim().split_once(' '));
        let (pace, first) = parts.next()??;
        let mut schedule = Self::plain(Start { pace: pace.parse().ok()?, first: worker(first)? });
        for part in parts {
            match part? {
                ("pause", place) => schedule.pause = Some(point(place)?),
                ("wake", chance) => schedule.wake = Some(chance.parse().ok()?),
                (fault, place) => schedule.fault = Some((fault.parse().ok()?, point(place)?)),
            }
        }
        Some(schedule)
    }
}

impl Ord for Schedule {
    fn cmp(&self, other: &Self) -> Ordering {
        self.rank().cmp(&other.rank())
    }
}

impl PartialOrd for Schedule {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl fmt::Display for Point {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let after = if self.is_after { "after " } else { "" };
        write!(f, "{after}{}.{}", self.worker + 1, self.request)
    }
}

/// Such as `turns 1, pause 1.3, wake 2, crash 2.4`.
impl fmt::Display for Schedule {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.start.pace, self.start.first + 1)?;
        if let Some(point) = self.pause {
            write!(f, ", pause {point}")?;
        }
        if let Some(chance) = self.wake {
            write!(f, ", wake {chance}")?;
        }
        if let Some((fault, point)) = self.fault {
            write!(f, ", {fault} {point}")?;
        }
        Ok(())
    }
}
