//! The model with its timers: only orders that fit their lengths. It's much slower, so it only decides about findings
//! whose shortest orders don't fit.
//!
//! Each state has a zone, as in timed automata: how far apart the starts of its timers can be.

use super::{
    intern::Interned,
    model::{Choice, World},
    pace::{Pace, is_due},
    search::{Marks, Model},
    timers::{Beat, Timer, timers},
};
use crate::{
    ids::LockId,
    lease::Deadline,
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

    /// Whether its start and its length are still certain after this move. Leaving out the others only allows more orders.
    fn is_certain(&self, timer: Timer, beat: &Beat) -> bool {
        match timer {
            Timer::Lock(lock, deadline) => !self.shifts(beat, lock, deadline),
            Timer::Belief(..) | Timer::Renewal(_) => false,
            Timer::Gap(_)
            | Timer::Forward(_)
            | Timer::Job(_)
            | Timer::Wait(_)
            | Timer::Place(..) => true,
        }
    }

    /// Whether this move is a fault of the text that may move the deadline.
    fn shifts(&self, beat: &Beat, of: LockId, deadline: Deadline) -> bool {
        let scenario = self.world.rules.scenario;
        let step = beat.made.step.and_then(|it| scenario.steps[..scenario.own_steps].get(it));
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
    fn is_watched(&self, state: &[u32], lock: LockId, deadline: Deadline) -> bool {
        let Deadline::Lease { grant, .. } = deadline else { return false };
        let scenario = self.world.rules.scenario;
        let actors = (0..scenario.scripts.len()).map(|it| self.world.actor(state, it));
        let pending = actors
            .filter(|it| it.client.machine.belief(lock).is_some_and(|it| it.grant == grant))
            .flat_map(|it| &it.pending);
        let jobs = pending.filter_map(|it| scenario.steps[it.line()].job());
        let mut intervals = jobs.filter(|it| it.lock == Some(lock)).filter_map(|it| it.renewing);
        intervals.any(|every| !scenario.is_program || every.value < scenario.lease(lock))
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
        let beat = Beat::new(self.world, &state[1..], choice).filter(|it| it.before != it.after)?;
        let mut zone = self.zones[state[0]].clone();
        let (now, running) = (zone.timers.len(), timers(self.world, &beat.before));
        let mut actors = 0..self.world.rules.scenario.scripts.len();
        if self.pace != Pace::Steady || !actors.any(|actor| is_due(self.world, &beat.before, actor))
        {
            zone.most[now][..now].fill(ANY);
        }
        for start in 0..now {
            if let Timer::Lock(lock, deadline) = zone.timers[start]
                && self.is_watched(&beat.before, lock, deadline)
            {
                zone.may_restart(start);
            }
        }
        for (timer, length) in &running {
            if let Some(start) = zone.timers.iter().position(|it| it == timer) {
                let (least, most) = beat.elapsed(*timer, *length, self.pace);
                zone.limit(start, now, -least)?;
                most.map_or(Some(()), |most| zone.limit(now, start, most))?;
            }
        }
        let start = |timer: Timer| match beat.starts(timer, running.iter().all(|it| it.0 != timer))
        {
            true => Some((timer, now)),
            false => Some((timer, zone.timers.iter().position(|it| *it == timer)?)),
        };
        let left = timers(self.world, &beat.after).into_iter().map(|it| it.0);
        let (timers, mut points): (_, Vec<_>) =
            left.filter(|it| self.is_certain(*it, &beat)).filter_map(start).unzip();
        points.push(now);
        let most = points
            .iter()
            .map(|row| points.iter().map(|it| zone.most[*row][*it]).collect())
            .collect();
        state[0] = self.zones.number(Zone { timers, most });
        state[1..].copy_from_slice(&beat.after);
        Some(beat.marks)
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
