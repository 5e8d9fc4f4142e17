//! A zone whose clocks belong to timers. Timers come and go, so each zone has its own set of clocks.

use super::{
    dbm::{Clock, Dbm, EmptyZone},
    timers::Timer,
    transition::Guard,
};

/// The values that the timers' clocks can have together. A timer's clock measures the time since that timer started.
///
/// A running timer may have no clock, because its start is unknown. Such a timer constrains nothing.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(super) struct Zone {
    /// The timer of each clock, in the order of the matrix.
    timers: Vec<Timer>,
    dbm: Dbm,
}

/// What a transition does to the clock of a timer that runs afterwards.
#[derive(Clone, Copy)]
pub(super) enum ClockUpdate {
    Reset(Timer),
    Keep(Timer),
}

impl Zone {
    /// The zone of the initial state, in which no timer has started.
    pub(super) fn initial() -> Self {
        Self { timers: Vec::new(), dbm: Dbm::without_clocks() }
    }

    fn clock(&self, timer: Timer) -> Option<Clock> {
        self.timers.iter().position(|known| *known == timer).map(Clock::nth)
    }

    /// Lets any amount of time pass.
    pub(super) fn delay(&mut self) {
        self.dbm.delay();
    }

    /// Allows for the timer having started over at any moment since its last known start.
    pub(super) fn allow_restart(&mut self, timer: Timer) {
        if let Some(clock) = self.clock(timer) {
            self.dbm.drop_lower_bounds(clock);
        }
    }

    /// Keeps only the values at which the timer's clock satisfies the guard.
    pub(super) fn intersect(&mut self, timer: Timer, guard: Guard) -> Result<(), EmptyZone> {
        let Some(clock) = self.clock(timer) else { return Ok(()) };
        self.dbm.at_least(clock, guard.min)?;
        if let Some(max) = guard.max {
            self.dbm.at_most(clock, max)?;
        }
        Ok(())
    }

    /// The zone after these updates, with its clocks in their order. A timer without an update loses its clock.
    pub(super) fn updated(&self, updates: impl Iterator<Item = ClockUpdate>) -> Self {
        let mut timers = Vec::new();
        let mut sources = Vec::new();
        for update in updates {
            match update {
                ClockUpdate::Reset(timer) => {
                    timers.push(timer);
                    sources.push(Clock::REFERENCE);
                }
                ClockUpdate::Keep(timer) => {
                    if let Some(clock) = self.clock(timer) {
                        timers.push(timer);
                        sources.push(clock);
                    }
                }
            }
        }
        Self { timers, dbm: self.dbm.copy_clocks(&sources) }
    }

    /// How long `first` had certainly run when `second` started. Zero if the zone doesn't show that it started earlier.
    pub(super) fn min_head_start(&self, first: Timer, second: Timer) -> i64 {
        let Some(first) = self.clock(first) else { return 0 };
        let Some(second) = self.clock(second) else { return 0 };
        self.dbm.min_difference(first, second).unwrap_or(0).max(0)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const JOB: Timer = Timer::Job(0);
    const WAIT: Timer = Timer::Wait(1);
    const AFTER_5_MS: Guard = Guard { min: 5, max: None };

    #[test]
    fn a_timer_gets_a_clock_only_from_a_reset() {
        let updates = [ClockUpdate::Reset(JOB), ClockUpdate::Keep(WAIT)];
        let mut zone = Zone::initial().updated(updates.into_iter());

        // No time has passed, so only the timer without a clock can have run for 5 ms.
        assert_eq!(zone.intersect(WAIT, AFTER_5_MS), Ok(()));
        assert_eq!(zone.intersect(JOB, AFTER_5_MS), Err(EmptyZone));
    }

    #[test]
    fn a_head_start_follows_its_timer_until_that_may_have_restarted() -> Result<(), EmptyZone> {
        let mut zone = Zone::initial().updated([ClockUpdate::Reset(JOB)].into_iter());
        zone.delay();
        zone.intersect(JOB, AFTER_5_MS)?;
        let mut zone = zone.updated([ClockUpdate::Reset(WAIT), ClockUpdate::Keep(JOB)].into_iter());
        assert_eq!(zone.min_head_start(JOB, WAIT), 5);
        assert_eq!(zone.min_head_start(WAIT, JOB), 0);

        zone.allow_restart(JOB);
        assert_eq!(zone.min_head_start(JOB, WAIT), 0);
        Ok(())
    }
}
