//! The model with its timers: only orders that fit their lengths. It's much slower, so it only decides about findings
//! whose shortest orders don't fit.
//!
//! Each state has a zone, as in timed automata: how far apart the starts of its timers can be.

use super::{
    intern::Interned,
    model::{Choice, World},
    pace::{Pace, is_due},
    search::{Marks, Model},
    timers::{Timer, Transition, timers},
};
use crate::{
    ids::LockId,
    lease::Deadline,
    time::Ms,
    timeline::ast::{LockFault, Statement},
};

const ANY: i64 = i64::MAX / 4;

/// `most[i][j]` is how much later than point `j` point `i` can be. The points are the starts of the timers, and last the
/// latest move.
#[derive(Clone, PartialEq, Eq, Hash)]
struct Zone {
    timers: Vec<Timer>,
    most: Vec<Vec<i64>>,
}

impl Zone {
    fn point(&self, timer: Timer) -> Option<usize> {
        self.timers.iter().position(|known| *known == timer)
    }

    /// `None` if no times are left.
    fn limit(&mut self, later: usize, earlier: usize, most: i64) -> Option<()> {
        (most + self.most[earlier][later] >= 0).then_some(())?;
        let from_earlier = self.most[earlier].clone();
        for row in self.most.iter_mut().filter(|row| row[later] < ANY) {
            let via = row[later] + most;
            for (bound, rest) in row.iter_mut().zip(&from_earlier).filter(|it| *it.1 < ANY) {
                *bound = (via + rest).min(*bound);
            }
        }
        Some(())
    }

    /// How much later than the first timer the second one has started, at least.
    fn least_between(&self, first: Timer, second: Timer) -> i64 {
        match (self.point(first), self.point(second)) {
            (Some(first), Some(second)) => -self.most[first][second],
            _ => -ANY,
        }
    }

    /// The timer that began at this point may have started over at any time since.
    fn may_restart(&mut self, start: usize) {
        self.most[start] = self.most[self.timers.len()].clone();
        self.most[start][start] = 0;
    }
}

/// Its states are those of the world, and one more word for the zone.
pub(super) struct Timed<'w, 's> {
    pub(super) world: &'w mut World<'s>,
    /// With [`Pace::Steady`], no time passes while a client is due.
    pace: Pace,
    zones: Interned<Zone>,
}

impl<'w, 's> Timed<'w, 's> {
    pub(super) fn new(world: &'w mut World<'s>, pace: Pace) -> Self {
        let mut zones = Interned::default();
        zones.number(Zone { timers: Vec::new(), most: vec![vec![0]] });
        Self { world, pace, zones }
    }

    /// Makes a move, if it fits the timers.
    pub(super) fn advance(&mut self, state: &mut [u32], choice: Choice) -> Option<Transition> {
        let transition =
            Transition::new(self.world, &state[1..], choice).filter(|it| it.before != it.after)?;
        let mut zone = self.zones[state[0]].clone();
        let (now, running) = (zone.timers.len(), timers(self.world, &transition.before));
        let mut actors = 0..self.world.rules.scenario.scripts.len();
        if self.pace != Pace::Steady
            || !actors.any(|actor| is_due(self.world, &transition.before, actor))
        {
            zone.most[now][..now].fill(ANY);
        }
        for &(timer, length) in &running {
            if let Some(start) = zone.point(timer)
                && self.is_watched(&transition.before, timer, length, &zone)
            {
                zone.may_restart(start);
            }
        }
        for (timer, length) in &running {
            if let Some(start) = zone.point(*timer) {
                let (least, most) = transition.elapsed(*timer, *length, self.pace);
                zone.limit(start, now, -least)?;
                most.map_or(Some(()), |most| zone.limit(now, start, most))?;
            }
        }
        let start =
            |timer: Timer| match transition.starts(timer, running.iter().all(|it| it.0 != timer)) {
                true => Some((timer, now)),
                false => Some((timer, zone.point(timer)?)),
            };
        let left = timers(self.world, &transition.after).into_iter().map(|it| it.0);
        let (timers, mut points): (_, Vec<_>) =
            left.filter(|it| self.is_certain(*it, &transition)).filter_map(start).unzip();
        points.push(now);
        let most = points
            .iter()
            .map(|row| points.iter().map(|it| zone.most[*row][*it]).collect())
            .collect();
        state[0] = self.zones.number(Zone { timers, most });
        state[1..].copy_from_slice(&transition.after);
        Some(transition)
    }

    /// Whether its start and its length are still certain after this move. Leaving out the others only allows more orders.
    fn is_certain(&self, timer: Timer, transition: &Transition) -> bool {
        match timer {
            Timer::Lock(lock, deadline) => !self.shifts(transition, lock, deadline),
            Timer::Belief(..) | Timer::Renewal(_) => false,
            Timer::Gap(_)
            | Timer::Forward(_)
            | Timer::Job(_)
            | Timer::Wait(_)
            | Timer::Place(..) => true,
        }
    }

    /// Whether this move is a fault of the text that may move the deadline.
    fn shifts(&self, transition: &Transition, of: LockId, deadline: Deadline) -> bool {
        let scenario = self.world.rules.scenario;
        let step = transition.made.step.and_then(|it| scenario.steps[..scenario.own_steps].get(it));
        let Some(&Statement::LockFault(lock, fault, _)) = step.map(|it| &it.statement) else {
            return false;
        };
        lock == of
            && match fault {
                LockFault::NodeClock { node, .. } => {
                    matches!(deadline, Deadline::Lease { node: Some(place), .. } if node as usize == place + 1)
                }
                LockFault::Failover { losing, renewing } => renewing || losing.0 > 0,
                _ => matches!(fault, LockFault::Clock { .. } | LockFault::Restore { .. }),
            }
    }

    /// Whether a watchdog may be renewing this lease. A renewal that changes nothing else is no move.
    fn is_watched(&self, state: &[u32], lease: Timer, length: Ms, zone: &Zone) -> bool {
        let Timer::Lock(lock, Deadline::Lease { grant, .. }) = lease else { return false };
        let scenario = self.world.rules.scenario;
        let actors = (0..scenario.scripts.len()).map(|it| self.world.actor(state, it));
        let mut pending = actors
            .filter(|it| it.client.machine.belief(lock).is_some_and(|it| it.grant == grant))
            .flat_map(|it| &it.pending);
        pending.any(|task| {
            let job = scenario.steps[task.line()].job().filter(|job| job.lock == Some(lock));
            let Some(every) = job.and_then(|job| job.renewing) else { return false };
            // The part of the lease that is used up when the job starts, at least.
            let used = zone.least_between(lease, Timer::Job(task.line()));
            let first_renewal = used.max(0) + i64::from(every.value.0);
            !scenario.is_program || first_renewal < i64::from(length.0)
        })
    }
}

impl Model for Timed<'_, '_> {
    type Action = Choice;

    fn start(&self) -> Vec<u32> {
        [vec![0], self.world.start()].concat()
    }

    fn actions(&self, state: &[u32], actions: &mut Vec<Choice>) {
        self.world.actions(&state[1..], actions);
    }

    fn next(&mut self, state: &mut [u32], choice: Choice) -> Option<Marks> {
        self.advance(state, choice).map(|transition| transition.marks)
    }

    /// With short pauses, a holder that has waited until the end of its lease can't move, and its lease can't expire.
    /// That order breaks the assumption, so it has no end at which a goal could be missed.
    fn can_end(&mut self, state: &[u32]) -> bool {
        let before = &state[1..];
        let mut choices = Vec::new();
        self.world.actions(before, &mut choices);
        choices.retain(|choice| !self.world.is_fault(*choice));
        choices.into_iter().all(|choice| {
            let mut after = before.to_vec();
            self.world.next(&mut after, choice).is_none() || after == before
        })
    }

    fn is_fault(&self, choice: Choice) -> bool {
        self.world.is_fault(choice)
    }

    fn marks(&self, state: &[u32], is_end: bool) -> Marks {
        self.world.marks(&state[1..], is_end)
    }

    fn bytes(&self) -> usize {
        self.world.bytes() + self.zones.bytes
    }
}
