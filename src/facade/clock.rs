//! A lock service's time: what its clock shows, plus what it has been advanced by.

use super::error::LockError;
use crate::time::millis;
use core::time::Duration;

/// JavaScript's `Date` ends here, and a `number` still holds each millisecond exactly.
pub(super) const TIME_MAX: Duration = Duration::from_hours(24 * 100_000_000);

/// Times are kept exact, so that steps of less than a millisecond add up. They're compared in whole
/// milliseconds, because JavaScript rounds the fraction of a large time.
#[derive(Default)]
pub(super) struct ServiceClock {
    /// The caller's clock. Without one, it stands at zero.
    pub(super) source: Option<Box<dyn Fn() -> Duration + Send>>,
    /// How far the service is ahead of that clock.
    ahead: Duration,
    /// The time of the latest call that has changed something.
    latest: Duration,
}

impl ServiceClock {
    fn reading(&self) -> Duration {
        let shown = self.source.as_ref().map_or(Duration::ZERO, |clock| clock());
        shown.saturating_add(self.ahead)
    }

    pub(super) fn now(&self) -> Duration {
        self.reading().min(TIME_MAX).max(self.latest)
    }

    /// Checks that a call can be made at this time.
    pub(super) fn check(&self, time: Duration) -> Result<(), LockError> {
        check_step(self.now(), time)
    }

    /// Moves to the time of a request, and returns it: `wait` after now, or after `earliest` if that's later.
    pub(super) fn step(
        &mut self,
        earliest: Duration,
        wait: Duration,
    ) -> Result<Duration, LockError> {
        let reading = self.reading();
        // After a clock has gone back, no lease would expire until it had caught up.
        check_step(self.latest, reading)?;
        let time = reading.max(self.latest).max(earliest).saturating_add(wait);
        check_step(reading, time)?;

        self.ahead += time - reading;
        self.latest = time;
        Ok(time)
    }

    /// Moves on to this time unless it has passed, for calls that can't fail. Returns the time.
    pub(super) fn catch_up(&mut self, earliest: Duration) -> Duration {
        let now = self.now();
        self.latest = now.max(earliest.min(TIME_MAX));
        self.ahead += self.latest - now;
        self.latest
    }
}

fn check_step(now: Duration, next: Duration) -> Result<(), LockError> {
    if next > TIME_MAX {
        return Err(LockError::TimeLimit);
    }
    if millis(next) < millis(now) {
        return Err(LockError::TimeWentBack { now });
    }
    Ok(())
}
