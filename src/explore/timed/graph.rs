//! The model as a timed automaton, which allows only the orders that fit the lengths of leases, jobs and waits. Searching
//! it is much slower than searching the untimed model, so the explorer does that only where lengths matter.
//!
//! [`Timed`] is the automaton's zone graph:
//!
//! | in a timed automaton | here |
//! |---|---|
//! | location | a state of the untimed [`World`] |
//! | urgent location | with [`Pace::Steady`], a state in which a client is due to move |
//! | clock | the time since a [`Timer`] started (unrelated to the clocks that clients and lock services read) |
//! | guard and invariant | [`Transition::guard`] |
//! | reset | [`Transition::resets`] |
//! | zone | a [`Zone`], stored as a difference-bound matrix in canonical form |
//! | symbolic successor | [`Timed::advance`] |
//!
//! A stored zone has the clocks' values just after a transition, so a successor begins with the delay. Zones are compared
//! for equality, with neither extrapolation nor a check for inclusion.
//!
//! Where a timer's start or length is uncertain, its clock is widened or dropped. That over-approximates: it allows
//! more orders and never fewer, which is why a harmful order still needs an example that the simulator confirms.

use super::{
    dbm::EmptyZone,
    pace::{Pace, is_anybody_due},
    timers::{RunningTimer, Timer, running_timers},
    transition::Transition,
    zone::{ClockUpdate, Zone},
};
use crate::{
    explore::{
        model::{Choice, ModelProperty, PropertySet, World},
        search::{Interned, Model},
    },
    ids::LockId,
    lease::Deadline,
    time::Ms,
    timeline::ast::{LockFault, Statement},
};

/// A symbolic state begins with the number of its zone. The other words are its location.
const ZONE: usize = 0;
const LOCATION: usize = 1;

/// The zone graph of a world.
pub(crate) struct Timed<'w, 's> {
    pub(crate) world: &'w mut World<'s>,
    pace: Pace,
    zones: Interned<Zone>,
    initial_zone: u32,
}

impl<'w, 's> Timed<'w, 's> {
    pub(crate) fn new(world: &'w mut World<'s>, pace: Pace) -> Self {
        let mut zones = Interned::default();
        let initial_zone = zones.number(Zone::initial());
        Self { world, pace, zones, initial_zone }
    }

    /// The state of the untimed world within a symbolic state.
    pub(crate) fn location(state: &[u32]) -> &[u32] {
        &state[LOCATION..]
    }

    pub(crate) fn location_mut(state: &mut [u32]) -> &mut [u32] {
        &mut state[LOCATION..]
    }

    /// Replaces a symbolic state by its successor. `None` if the move is impossible, changes nothing, or doesn't fit the
    /// timers. The state is unchanged then.
    pub(crate) fn advance(&mut self, state: &mut [u32], choice: Choice) -> Option<Transition> {
        let transition = Transition::new(self.world, &state[LOCATION..], choice)?;
        if transition.before == transition.after {
            return None;
        }
        let zone = self.successor(&self.zones[state[ZONE]], &transition).ok()?;

        state[ZONE] = self.zones.number(zone);
        state[LOCATION..].copy_from_slice(&transition.after);
        Some(transition)
    }

    /// The zone after a transition: let time pass, intersect with the guards, and reset clocks.
    fn successor(&self, zone: &Zone, transition: &Transition) -> Result<Zone, EmptyZone> {
        let location = &transition.before;
        let running = running_timers(self.world, location);
        let mut zone = zone.clone();

        if !self.is_urgent(location) {
            zone.delay();
        }

        // A renewal that changes nothing else is no transition, so a watchdog may have reset its lease's clock unseen.
        for &RunningTimer { timer, length } in &running {
            if self.watchdog_may_renew(location, &zone, timer, length) {
                zone.allow_restart(timer);
            }
        }

        for &RunningTimer { timer, length } in &running {
            zone.intersect(timer, transition.guard(timer, length, self.pace))?;
        }

        let updates = running_timers(self.world, &transition.after)
            .into_iter()
            .filter_map(|next| self.clock_update(transition, next.timer, &running));
        Ok(zone.updated(updates))
    }

    /// Whether no time may pass in this location.
    fn is_urgent(&self, location: &[u32]) -> bool {
        self.pace == Pace::Steady && is_anybody_due(self.world, location)
    }

    /// Whether the timer is a lease that the watchdog of one of its holder's jobs may be renewing.
    fn watchdog_may_renew(&self, location: &[u32], zone: &Zone, timer: Timer, length: Ms) -> bool {
        let Timer::Lock(lock, Deadline::Lease { grant, .. }) = timer else { return false };
        let scenario = self.world.rules.scenario;

        for index in 0..scenario.scripts.len() {
            let actor = self.world.actor(location, index);
            let belief = actor.client.machine.belief(lock);
            if belief.is_none_or(|belief| belief.grant != grant) {
                continue;
            }

            for task in &actor.pending {
                let step = task.line();
                let Some(interval) = self.renewal_interval(step, lock) else { continue };
                let used_before_job = zone.min_head_start(timer, Timer::Job(step));
                let first_renewal = used_before_job + i64::from(interval.0);
                // In a program, a watchdog whose first renewal comes too late can't save the lease.
                if !scenario.is_program || first_renewal < i64::from(length.0) {
                    return true;
                }
            }
        }
        false
    }

    /// How often this step renews the lock, if the step is a job with a watchdog for that lock.
    fn renewal_interval(&self, step: usize, lock: LockId) -> Option<Ms> {
        let job = self.world.rules.scenario.steps[step].job()?;
        if job.lock != Some(lock) {
            return None;
        }
        Some(job.renewing?.value)
    }

    /// What happens to the clock of a timer that runs after the transition. `None` if the timer is to have no clock.
    fn clock_update(
        &self,
        transition: &Transition,
        timer: Timer,
        running_before: &[RunningTimer],
    ) -> Option<ClockUpdate> {
        if !self.is_certain(transition, timer) {
            None
        } else if transition.resets(timer, running_before) {
            Some(ClockUpdate::Reset(timer))
        } else {
            Some(ClockUpdate::Keep(timer))
        }
    }

    /// Whether the timer's start and length are still certain after the transition.
    fn is_certain(&self, transition: &Transition, timer: Timer) -> bool {
        match timer {
            Timer::Lock(lock, deadline) => !self.may_shift(transition, lock, deadline),
            Timer::Belief(..) | Timer::Renewal(_) => false,
            Timer::Gap(_)
            | Timer::Forward(_)
            | Timer::Job(_)
            | Timer::Wait(_)
            | Timer::Place(..) => true,
        }
    }

    /// Whether the transition is a fault in the text that may move this deadline.
    fn may_shift(&self, transition: &Transition, lock: LockId, deadline: Deadline) -> bool {
        let scenario = self.world.rules.scenario;
        let steps_of_text = &scenario.steps[..scenario.own_steps];
        let Some(index) = transition.made.step else { return false };
        let Some(step) = steps_of_text.get(index) else { return false };

        match step.statement {
            Statement::LockFault(faulty, fault, _) if faulty == lock => {
                fault_may_shift(fault, deadline)
            }
            _ => false,
        }
    }
}

/// Whether a fault of a lock may move this deadline of the same lock.
fn fault_may_shift(fault: LockFault, deadline: Deadline) -> bool {
    match fault {
        LockFault::Clock { .. } | LockFault::Restore { .. } => true,
        LockFault::Failover { losing, renewing } => renewing || losing > Ms::ZERO,
        LockFault::NodeClock { node, .. } => match deadline {
            // The text counts nodes from 1, and a deadline counts them from 0.
            Deadline::Lease { node: Some(index), .. } => node as usize == index + 1,
            _ => false,
        },
        LockFault::Revoke
        | LockFault::Snapshot
        | LockFault::Skip { .. }
        | LockFault::Reset
        | LockFault::Restart
        | LockFault::Split
        | LockFault::Heal
        | LockFault::NodeCrash { .. } => false,
    }
}

impl Model for Timed<'_, '_> {
    type Action = Choice;
    type Property = ModelProperty;

    fn init_state(&self) -> Vec<u32> {
        let mut state = vec![self.initial_zone];
        state.extend(self.world.init_state());
        state
    }

    fn actions(&self, state: &[u32], actions: &mut Vec<Choice>) {
        self.world.actions(&state[LOCATION..], actions);
    }

    fn next_state(&mut self, state: &mut [u32], choice: Choice) -> Option<PropertySet> {
        self.advance(state, choice).map(|transition| transition.violated)
    }

    /// A state in which only the timers block every move is a timelock, and not the end of a run.
    ///
    /// With short pauses, a holder that has waited until the end of its lease can't move, and its lease can't expire.
    /// That order breaks the assumption, so it has no end at which a goal could be missed.
    fn can_end(&mut self, state: &[u32]) -> bool {
        let location = &state[LOCATION..];
        let mut choices = Vec::new();
        self.world.actions(location, &mut choices);

        for choice in choices {
            if self.world.is_fault(choice) {
                continue;
            }
            let mut after = location.to_vec();
            let is_possible = self.world.next_state(&mut after, choice).is_some();
            if is_possible && after != location {
                return false;
            }
        }
        true
    }

    fn is_fault(&self, choice: Choice) -> bool {
        self.world.is_fault(choice)
    }

    fn violated_in(&self, state: &[u32], is_terminal: bool) -> PropertySet {
        self.world.violated_in(&state[LOCATION..], is_terminal)
    }

    fn bytes(&self) -> usize {
        self.world.bytes() + self.zones.bytes
    }
}
