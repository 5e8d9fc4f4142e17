//! Follows a run's schedule, and lists the runs that branch off from it.
//!
//! A schedule makes up to three decisions: the pause, the waking and the fault. After its last one, each chance for
//! another decision is a branch. That way, each run is listed once.

use super::{
    plan::{Fault, Plan},
    schedule::{Pace, Point, Schedule},
};

pub(super) struct Decisions {
    pub(super) schedule: Schedule,
    /// How many of the schedule's decisions are still to come.
    pub(super) left: usize,
    pub(super) branches: Vec<Schedule>,
}

impl Decisions {
    pub(super) fn new(schedule: Schedule) -> Self {
        let left = schedule.points().count() + usize::from(schedule.wake.is_some());
        Self { schedule, left, branches: Vec::new() }
    }

    pub(super) fn pauses_at(&mut self, point: Point, plan: &Plan) -> bool {
        let is_open = self.schedule.pause.is_none() && self.is_worth_trying(point, plan);
        self.decide(Schedule { pause: Some(point), ..self.schedule }, is_open)
    }

    pub(super) fn has_fault(&mut self, fault: Fault, point: Point, plan: &Plan) -> bool {
        let is_asked_for = self.schedule.fault.is_none() && plan.tries(fault);
        // Late starts are about the length of a pause, and their many timers make each run slow.
        let is_late = self.schedule.start.pace == Pace::Late;
        let is_open = is_asked_for && !is_late && self.is_worth_trying(point, plan);
        self.decide(Schedule { fault: Some((fault, point)), ..self.schedule }, is_open)
    }

    pub(super) fn wakes_at(&mut self, chance: u32) -> bool {
        self.decide(Schedule { wake: Some(chance), ..self.schedule }, self.schedule.wake.is_none())
    }

    /// To the store, trouble right after a request is like trouble before the next one. It differs only in what the
    /// worker does by itself in between, such as sending an email, and only the user's check sees that. Such trouble
    /// comes alone, because combining it would make four times as many runs.
    fn is_worth_trying(&self, point: Point, plan: &Plan) -> bool {
        let mut earlier = self.schedule.points();
        if point.is_after {
            return plan.has_check && earlier.next().is_none();
        }
        !earlier.any(|point| point.is_after)
    }

    /// Whether the schedule makes the decision that `branch` adds. If it doesn't, and `is_open`, `branch` is another run to try.
    fn decide(&mut self, branch: Schedule, is_open: bool) -> bool {
        if branch == self.schedule {
            self.left -= 1;
            return true;
        }
        if is_open && self.left == 0 {
            self.branches.push(branch);
        }
        false
    }
}
