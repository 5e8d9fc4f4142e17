//! Gives each move of an order its time: as early as possible, but timers run as long as they do.

use crate::{
    explore::{
        model::{Kind, World},
        pace::{Pace, is_due},
        scenario::since_last_renewal,
        timers::{RunningTimer, Timer, running_timers},
        transition::{Guard, Rank, Transition},
    },
    ids::LockId,
    lease::Deadline,
    sim::{EventKind, Task},
    time::Ms,
    timeline::ast::Peer,
};
use std::cmp::Ordering;

/// How to time an order.
#[derive(Clone, Copy)]
pub(super) struct Timing {
    /// How far apart moves are.
    pub(super) unit: Ms,
    /// How long stores take from check to write, if not as long as the text says.
    pub(super) gap: Option<Ms>,
    /// Replicas lag as far behind as the text says.
    pub(super) keeps_lag: bool,
    pub(super) pace: Pace,
}

/// Move `to` is at least `least` milliseconds later than move `from`. That may be negative.
struct Distance {
    from: usize,
    to: usize,
    least: i64,
}

/// An order, and what its times have to satisfy.
pub(super) struct Order<'o> {
    pub(super) world: &'o World<'o>,
    pub(super) transitions: &'o [Transition],
}

impl Order<'_> {
    /// `None` if the order doesn't fit, for example because a lease would end too early.
    pub(super) fn times(&self, timing: Timing) -> Option<Vec<Ms>> {
        let mut all = Vec::new();
        let mut between = |from, to, least: i64, most: Option<i64>| {
            all.push(Distance { from, to, least });
            all.extend(most.map(|most| Distance { from: to, to: from, least: -most }));
        };
        for to in 1..self.transitions.len() {
            let least = self.spacing(to, timing.unit);
            let mut actors = 0..self.world.rules.scenario.scripts.len();
            let is_urgent = timing.pace == Pace::Steady
                && actors.any(|actor| is_due(self.world, &self.transitions[to].before, actor));
            between(to - 1, to, least, is_urgent.then_some(least.max(timing.unit.0.into())));
        }
        if timing.pace == Pace::Brief {
            self.brief_pauses(&mut between);
        }
        self.timers(timing, &mut between);
        self.failovers(timing, &mut between);
        self.clocks(&mut between);
        let earliest = self
            .transitions
            .iter()
            .map(|it| if it.by_clock { 0 } else { self.world.service(&it.after).time.0.into() });
        settle(earliest.collect(), &all)
    }

    fn spacing(&self, to: usize, unit: Ms) -> i64 {
        let (before, transition) = (&self.transitions[to - 1], &self.transitions[to]);
        let is_sent_now = before.made.step == transition.made.step
            && match transition.task {
                Some(Task::Arrive { request, .. }) => !request.copy || request.forwarded,
                Some(Task::Ask(request)) => !request.copy,
                Some(Task::Apply { .. } | Task::Answer { .. }) => true,
                _ => false,
            };
        let expired = before.events.first().and_then(|it| it.kind.client()).map(|it| it.index());
        // An expectation is about the end of its moment.
        let is_check = before.made.kind == Kind::Step
            && before.events.is_empty()
            && before
                .made
                .step
                .is_none_or(|step| self.world.rules.scenario.steps[step].wait().is_none());
        let is_in_turn = before.rank < transition.rank
            || before.rank == transition.rank && transition.rank != Rank::Client;
        let least = i64::from(
            is_check
                || !is_in_turn
                || transition.rank == Rank::Message && before.rank == Rank::Message,
        );
        match (before.rank, transition.rank) {
            _ if is_sent_now => 0,
            (_, Rank::Deadline) => least,
            (Rank::Deadline, Rank::Line) if expired != transition.made.actor => 0,
            _ => least.max(unit.0.into()),
        }
    }

    /// Between two of its moves, no client loses as much time as the shortest lease.
    fn brief_pauses(&self, between: &mut impl FnMut(usize, usize, i64, Option<i64>)) {
        let scenario = self.world.rules.scenario;
        let Some(lease) = scenario.locks().map(|lock| scenario.lease(lock)).min() else { return };
        for (from, transition) in self.transitions.iter().enumerate() {
            let Some(actor) = transition.made.actor else { continue };
            let step = transition.made.step.map(|step| &scenario.steps[step]);
            let begins = self.world.actor(&transition.after, actor).sleeps
                || transition.has(|kind| matches!(kind, EventKind::JobStarted { .. }));
            let needed = match step.filter(|_| begins) {
                Some(step) => step.wait().or(step.job().map(|job| job.length.value)),
                None => is_due(self.world, &transition.after, actor).then_some(Ms::ZERO),
            };
            let Some(needed) = needed else { continue };
            let mut later = from + 1..self.transitions.len();
            let next = later.find(|next| self.transitions[*next].made.actor == Some(actor));
            let most = i64::from(needed.0) + i64::from(lease.0) - 1;
            between(from, next.unwrap_or(self.transitions.len() - 1), 0, Some(most));
        }
    }

    /// The job whose watchdog keeps this lock's lease from expiring in this state.
    pub(super) fn watchdog(&self, state: &[u32], lock: LockId) -> Option<usize> {
        let holder = self.world.service(state).part.leases.holder(Ms::ZERO, lock)?.holder;
        let actor = Some(self.world.actor(state, holder.index()))
            .filter(|it| !it.client.is_cut_off(Peer::Lock(lock)))
            .filter(|actor| !actor.overruns(self.world.rules.scenario, lock))?;
        let mut jobs = actor
            .pending
            .iter()
            .filter(|it| matches!(it, Task::RenewForJob(_)))
            .map(|it| it.line());
        jobs.find(|job| self.world.rules.scenario.keeps_alive(*job) == Some(lock))
    }

    fn timers(&self, timing: Timing, between: &mut impl FnMut(usize, usize, i64, Option<i64>)) {
        let scenario = self.world.rules.scenario;
        // Each timer so far: the move that started it, and how long before that move it really did.
        let mut starts: Vec<(Timer, usize, Ms)> = Vec::new();
        let mut running: Vec<RunningTimer> = Vec::new();
        for (to, transition) in self.transitions.iter().enumerate() {
            let after = running_timers(self.world, &transition.after);
            let mut started = Vec::new();
            for &RunningTimer { timer, length } in &running {
                // Both halves of a split lock have the lease that began before the split.
                let is_same = |other| match (timer, other) {
                    (Timer::Lock(_, one @ Deadline::Lease { .. }), Timer::Lock(_, other)) => {
                        one == other
                    }
                    _ => false,
                };
                let own = starts
                    .iter()
                    .rfind(|it| it.0 == timer)
                    .or(starts.iter().rfind(|it| is_same(it.0)));
                let Some(&(_, from, head_start)) = own else { continue };
                let length =
                    timing.gap.filter(|_| matches!(timer, Timer::Gap(_))).unwrap_or(length);
                let Guard { min: least, max: mut most } =
                    transition.guard(timer, length.minus(head_start), timing.pace);
                if let Timer::Lock(lock, Deadline::Lease { .. }) = timer
                    && let Some(step) = self.watchdog(&transition.before, lock)
                    && let Some(job) = scenario.steps[step].job()
                {
                    if transition.ends == Some(timer) {
                        // The client was paused, so it has the whole job ahead.
                        started.push((Timer::Job(step), to, Ms::ZERO));
                    } else if let Some(every) =
                        job.renewing.filter(|it| it.value < job.length.value)
                    {
                        most = None;
                        if transition.ends == Some(Timer::Job(step)) {
                            // The first renewal has to come before the end of the lease.
                            let job_start = starts.iter().rfind(|it| it.0 == Timer::Job(step));
                            if let Some(&(_, start, _)) = job_start.filter(|it| it.1 > from) {
                                let left = length.minus(head_start);
                                let spare = i64::from(left.0) - i64::from(every.value.0) - 1;
                                between(from, start, 0, Some(spare));
                            }
                            started.push((
                                timer,
                                to,
                                since_last_renewal(job.length.value, every.value),
                            ));
                        }
                    }
                }
                between(from, to, least, most);
            }
            for &RunningTimer { timer, .. } in &after {
                // A place in a queue lasts while its client does something.
                let is_heard = matches!(timer, Timer::Place(actor, _) if transition.made.actor == Some(actor) && transition.rank >= Rank::Client);
                if is_heard || transition.resets(timer, &running) {
                    started.push((timer, to, Ms::ZERO));
                }
            }
            starts.append(&mut started);
            running = after;
        }
    }

    /// The first move that the replica of this failover doesn't know of. If it knows all, the failover itself.
    pub(super) fn first_lost(&self, failover: usize, of: LockId) -> usize {
        let (transition, mut earlier) = (&self.transitions[failover], (0..failover).rev());
        let grants = |kind| matches!(kind, EventKind::Granted { lock, .. } if lock == of);
        let first = match transition.made.kind {
            Kind::Fault(_) => earlier.find(|it| self.transitions[*it].has(grants)),
            _ => earlier
                .filter(|it| self.transitions[*it].changed.contains(&of))
                .take(transition.variant)
                .last(),
        };
        first.unwrap_or(failover)
    }

    /// The last move that it knows of.
    pub(super) fn last_known(&self, failover: usize, lock: LockId) -> Option<usize> {
        self.transitions[..self.first_lost(failover, lock)]
            .iter()
            .rposition(|it| it.changed.contains(&lock))
    }

    fn failovers(&self, timing: Timing, between: &mut impl FnMut(usize, usize, i64, Option<i64>)) {
        for (to, transition) in self.transitions.iter().enumerate() {
            let step = transition.made.step.map(|it| &self.world.rules.scenario.steps[it]);
            let Some((lock, lag)) = step.and_then(|it| it.failover()) else { continue };
            let (lost, known) = (self.first_lost(to, lock), self.last_known(to, lock));
            if timing.keeps_lag && lag > Ms::ZERO {
                between(lost, to, 0, Some(i64::from(lag.0) - 1));
                known.into_iter().for_each(|known| between(known, to, lag.0.into(), None));
            } else if let Some(known) = known.filter(|_| lost < to) {
                between(known, lost, timing.unit.0.max(1).into(), None);
            }
        }
    }

    /// Tokens from clocks keep the order that they have in the model.
    fn clocks(&self, between: &mut impl FnMut(usize, usize, i64, Option<i64>)) {
        let mut tokens: Vec<(usize, Ms, i64)> = Vec::new();
        for (to, transition) in self.transitions.iter().enumerate() {
            let service = self.world.service(&transition.after);
            let (Some(&shown), Some(actor)) =
                (service.shown.get(tokens.len()), transition.made.actor)
            else {
                continue;
            };
            let clock = self.world.actor(&transition.before, actor).client.machine.clock;
            // A clock that is behind shows 0 for a while.
            let ahead = if shown == Ms::ZERO {
                clock.offset_ms.into()
            } else {
                i64::from(shown.0) - i64::from(service.time.0)
            };
            for &(from, earlier, was_ahead) in &tokens {
                let equal = was_ahead - ahead;
                match shown.cmp(&earlier) {
                    Ordering::Less => between(from, to, 0, Some(equal - 1)),
                    Ordering::Equal => {
                        between(from, to, if shown == Ms::ZERO { 0 } else { equal }, Some(equal))
                    }
                    Ordering::Greater => between(from, to, equal + 1, None),
                }
            }
            tokens.push((to, shown, ahead));
        }
    }
}

/// No order that a person would read needs more rounds.
const ROUNDS_MAX: usize = 200;

/// The earliest times at these distances, if there are any.
fn settle(mut times: Vec<i64>, distances: &[Distance]) -> Option<Vec<Ms>> {
    for _ in 0..=times.len().min(ROUNDS_MAX) {
        let mut is_settled = true;
        for Distance { from, to, least } in distances {
            let earliest = times[*from] + least;
            if times[*to] < earliest {
                (times[*to], is_settled) = (earliest, false);
            }
        }
        if is_settled {
            // A timeline ends after a day. What would come later happens then, in the same order.
            let time =
                |time: i64| u32::try_from(time).map_or(Ms::MAX, |time| Ms(time).min(Ms::MAX));
            return Some(times.into_iter().map(time).collect());
        }
    }
    None
}
