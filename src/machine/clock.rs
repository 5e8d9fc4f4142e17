//! Clocks that are ahead or behind, run fast or slow, and can be set during a run.

use crate::time::Ms;

/// A clock that differs from true time by a fixed offset and a fixed rate.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Clock {
    /// How far ahead of true time it starts, in milliseconds; negative when behind.
    pub offset_ms: i32,
    /// How fast it runs, in percent of true time. 0 counts as 1.
    pub rate_percent: u32,
}

impl Default for Clock {
    fn default() -> Self {
        Self { offset_ms: 0, rate_percent: 100 }
    }
}

impl Clock {
    /// What it shows at the true time `now`; never less than zero.
    #[must_use]
    pub fn shows(self, now: Ms) -> Ms {
        let shown = i64::from(now.0) * i64::from(self.rate_percent.max(1)) / 100;
        let shown = (shown + i64::from(self.offset_ms)).clamp(0, i64::from(Ms::MAX.0));
        Ms(u32::try_from(shown).unwrap_or(Ms::MAX.0))
    }

    /// The same clock, set forward by `by_ms`, or back if that is negative.
    #[must_use]
    pub fn jumped(self, by_ms: i32) -> Self {
        Self { offset_ms: self.offset_ms.saturating_add(by_ms), ..self }
    }

    /// The true time of a deadline measured by this clock, after the clock was set at the true time
    /// `now`. Setting it forward brings the deadline closer, but not before `now`.
    #[must_use]
    pub fn deadline_after_jump(self, now: Ms, deadline: Ms, by_ms: i32) -> Ms {
        let by = self.true_length(Ms(by_ms.unsigned_abs()));
        match by_ms {
            _ if deadline == Ms::FOREVER => deadline,
            0.. => deadline.minus(by).max(now),
            _ => deadline.plus(by),
        }
    }

    /// How much true time passes while it counts `length`, rounded up. By a slow clock, a lease
    /// lasts longer.
    #[must_use]
    pub fn true_length(self, length: Ms) -> Ms {
        if length == Ms::FOREVER {
            return length;
        }
        Ms(u32::try_from(self.true_ms(length)).unwrap_or(Ms::MAX.0)).min(Ms::MAX)
    }

    /// The same as [`Self::true_length`], but not limited to a day.
    pub(crate) fn true_ms(self, length: Ms) -> u64 {
        (u64::from(length.0) * 100).div_ceil(u64::from(self.rate_percent.max(1)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clocks_are_ahead_behind_fast_and_slow() {
        assert_eq!(Clock { offset_ms: 5_000, rate_percent: 100 }.shows(Ms(1_000)), Ms(6_000));
        assert_eq!(Clock { offset_ms: -5_000, rate_percent: 100 }.shows(Ms(1_000)), Ms(0));
        assert_eq!(Clock { offset_ms: 0, rate_percent: 90 }.shows(Ms(1_000)), Ms(900));
        assert_eq!(Clock { offset_ms: 0, rate_percent: 110 }.true_length(Ms(11_000)), Ms(10_000));
        assert_eq!(Clock { offset_ms: 0, rate_percent: 0 }.true_length(Ms::MAX), Ms::MAX);
    }

    #[test]
    fn a_jump_forwards_brings_a_deadline_nearer_and_a_jump_back_puts_it_off() {
        let clock = Clock::default();
        assert_eq!(clock.deadline_after_jump(Ms(1_000), Ms(10_000), 4_000), Ms(6_000));
        assert_eq!(clock.deadline_after_jump(Ms(1_000), Ms(10_000), 60_000), Ms(1_000));
        assert_eq!(clock.deadline_after_jump(Ms(1_000), Ms(10_000), -4_000), Ms(14_000));
        let fast = Clock { offset_ms: 0, rate_percent: 200 };
        assert_eq!(fast.deadline_after_jump(Ms(0), Ms(10_000), 4_000), Ms(8_000));
        assert_eq!(clock.jumped(4_000).shows(Ms(1_000)), Ms(5_000));
    }
}
