//! The constraints that timers put on a path's times. A timer's end comes its length after its start, and whatever
//! happens while a lease is valid comes before that.

use super::{
    constraints::Constraints,
    path::{Path, TransitionId},
    timing::Timing,
};
use crate::{
    explore::{
        scenario::since_last_renewal,
        timed::{Rank, RunningTimer, Timer, Transition, running_timers},
    },
    ids::LockId,
    lease::Deadline,
    sim::Task,
    time::Ms,
    timeline::ast::Peer,
};

/// When a timer has started.
#[derive(Clone, Copy)]
struct Start {
    timer: Timer,
    at: TransitionId,
    /// How long the timer had already run then. A watchdog's renewals have no transitions, so a lease that one has
    /// renewed starts at the end of the job, with this much used up.
    head_start: Ms,
}

impl Start {
    fn new(timer: Timer, at: TransitionId) -> Self {
        Self { timer, at, head_start: Ms::ZERO }
    }
}

pub(super) fn bound_timers(path: Path, timing: Timing, constraints: &mut Constraints) {
    let mut bounds =
        TimerBounds { path, timing, constraints, starts: Vec::new(), new_starts: Vec::new() };
    let mut running = Vec::new();

    for id in path.ids() {
        for timer in &running {
            bounds.bound(id, *timer);
        }

        let running_after = running_timers(path.world, &path[id].after);
        for &RunningTimer { timer, .. } in &running_after {
            if path[id].resets(timer, &running) || keeps_place_in_queue(&path[id], timer) {
                bounds.new_starts.push(Start::new(timer, id));
            }
        }
        bounds.starts.append(&mut bounds.new_starts);
        running = running_after;
    }
}

/// A client keeps its place in a queue for as long as it does anything at all.
fn keeps_place_in_queue(transition: &Transition, timer: Timer) -> bool {
    let Timer::Place(client, _) = timer else { return false };
    transition.made.actor == Some(client) && transition.rank >= Rank::Client
}

struct TimerBounds<'b> {
    path: Path<'b>,
    timing: Timing,
    constraints: &'b mut Constraints,
    /// Every start so far. A timer's latest one counts.
    starts: Vec<Start>,
    /// The starts with the current transition. They bound only the transitions after it.
    new_starts: Vec<Start>,
}

impl TimerBounds<'_> {
    /// Bounds a transition by a timer that is running.
    fn bound(&mut self, id: TransitionId, running: RunningTimer) {
        let RunningTimer { timer, mut length } = running;
        if let (Timer::Gap(_), Some(gap)) = (timer, self.timing.gap) {
            length = gap;
        }
        let Some(start) = self.start_of(timer).or_else(|| self.start_before_split(timer)) else {
            return;
        };
        let left = length.minus(start.head_start);

        let ends = self.path[id].ends;
        let guard = self.path[id].guard(timer, left, self.timing.pace);
        self.constraints.at_least(start.at, id, guard.min);

        match self.watchdog(id, timer) {
            // A lease expires in spite of its watchdog only if the client is paused, which leaves the whole job to do.
            Some(watchdog) if ends == Some(timer) => {
                self.new_starts.push(Start::new(watchdog.job, id))
            }
            // The watchdog keeps the lease alive, so the lease sets no upper bound.
            Some(watchdog) if watchdog.renews_during_job() => {
                if ends == Some(watchdog.job) {
                    self.restart_renewed_lease(id, start, left, watchdog);
                }
                return;
            }
            _ => {}
        }
        if let Some(max) = guard.max {
            self.constraints.at_most(start.at, id, max);
        }
    }

    fn start_of(&self, timer: Timer) -> Option<Start> {
        self.starts.iter().rfind(|start| start.timer == timer).copied()
    }

    /// Both halves of a split lock have the lease that began before the split.
    fn start_before_split(&self, timer: Timer) -> Option<Start> {
        let Timer::Lock(_, lease @ Deadline::Lease { .. }) = timer else { return None };
        let is_same =
            |start: &&Start| matches!(start.timer, Timer::Lock(_, other) if other == lease);
        self.starts.iter().rfind(is_same).copied()
    }

    /// Starts the lease over as its watchdog leaves it at the end of the job. The lease had `left` to run from `lease` on.
    fn restart_renewed_lease(
        &mut self,
        job_end: TransitionId,
        lease: Start,
        left: Ms,
        watchdog: Watchdog,
    ) {
        // The job has to start early enough for its first renewal to come before the lease's end.
        if let Some(job) = self.start_of(watchdog.job)
            && job.at > lease.at
        {
            let spare = i64::from(left.0) - i64::from(watchdog.interval.0) - 1;
            self.constraints.at_most(lease.at, job.at, spare);
        }
        let head_start = since_last_renewal(watchdog.job_length, watchdog.interval);
        self.new_starts.push(Start { timer: lease.timer, at: job_end, head_start });
    }

    /// The watchdog that renews this timer just before a transition, if the timer is a lease.
    fn watchdog(&self, id: TransitionId, timer: Timer) -> Option<Watchdog> {
        let Timer::Lock(lock, Deadline::Lease { .. }) = timer else { return None };
        let scenario = self.path.scenario();
        let holder = self.path.holder_before(id, lock)?;
        if holder.client.is_cut_off(Peer::Lock(lock)) || holder.overruns(scenario, lock) {
            return None;
        }
        holder.pending.iter().find_map(|task| match *task {
            Task::RenewForJob(step) => Watchdog::of(self.path, step, lock),
            _ => None,
        })
    }
}

/// A job that renews its lease often enough to keep it.
#[derive(Clone, Copy)]
struct Watchdog {
    job: Timer,
    job_length: Ms,
    interval: Ms,
}

impl Watchdog {
    fn of(path: Path, step: usize, lock: LockId) -> Option<Self> {
        let scenario = path.scenario();
        if scenario.keeps_alive(step) != Some(lock) {
            return None;
        }
        let job = scenario.steps[step].job()?;
        Some(Self {
            job: Timer::Job(step),
            job_length: job.length.value,
            interval: job.renewing?.value,
        })
    }

    fn renews_during_job(self) -> bool {
        self.interval < self.job_length
    }
}
