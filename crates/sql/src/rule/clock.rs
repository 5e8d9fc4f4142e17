//! Our clock. It stands still unless an order lets time pass, so that a lease can expire.

use crate::script::{file::Exercise, value::Value};
use std::time::Duration;

/// A long pause outlasts every lease, unless `-- longest pause` says otherwise.
pub(crate) const YEAR: Duration = Duration::from_hours(365 * 24);

/// Our clock starts this long after a whole second. See [`Clock::start_in`].
const PHASE: Duration = Duration::from_millis(1);

/// MySQL's `TIMESTAMP`, and seconds in an `int`, end in January 2038.
const END_OF_TIME: Duration = Duration::from_secs(i32::MAX as u64);

/// How many long pauses have to fit before that end.
const LONG_PAUSES_TO_FIT: u32 = 10;

/// The clock of a script that reads one.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Clock {
    /// The time of the setup, since 1970.
    pub(crate) start: Duration,
    /// How much time passes before the first worker starts, if no work is due until then.
    pub(crate) delay: Duration,
    /// How much time passes in a long pause, or between turns. At first, that's the longest one.
    pub(crate) long_pause: Duration,
    /// That much passes before a retry.
    pub(crate) longest_pause: Duration,
    /// What [`Self::longest_pause`] would be without `-- longest pause`.
    pub(crate) uncapped_pause: Duration,
    /// A query below `-- result` or `-- never` reads it, too.
    pub(crate) judges: bool,
}

impl Clock {
    /// The start of a clock, just after this second since 1970. So a script that counts whole
    /// seconds sees its next one after 999 ms, by which [`more_than`] recognises such a script.
    pub(crate) fn start_in(second: u64) -> Duration {
        Duration::from_secs(second) + PHASE
    }

    pub(crate) fn new(start: Duration, exercise: &Exercise, judges: bool) -> Self {
        let room = END_OF_TIME.checked_sub(start).map_or(YEAR, |rest| rest / LONG_PAUSES_TO_FIT);
        let uncapped_pause = Duration::from_secs(room.min(YEAR).as_secs());
        let long_pause = exercise.longest_pause.map_or(uncapped_pause, |cap| cap.min(YEAR));
        Self {
            start,
            delay: Duration::ZERO,
            long_pause,
            longest_pause: long_pause,
            uncapped_pause,
            judges,
        }
    }

    /// How many long pauses it takes for so much time to pass.
    pub(crate) fn waits_in(self, elapsed: Duration) -> usize {
        usize::try_from(
            elapsed.saturating_sub(self.delay).as_millis().div_ceil(self.long_pause.as_millis()),
        )
        .unwrap_or(usize::MAX)
    }

    /// How much time may pass before a worker's turn, in a run that says what's right. A gap's
    /// place is the number of long pauses that it stands for: capped ones can add up.
    pub(crate) fn gaps(clock: Option<Self>) -> Vec<Duration> {
        let mut gaps = vec![Duration::ZERO];
        if let Some(clock) = clock {
            gaps.extend([clock.long_pause, clock.longest_pause, clock.uncapped_pause]);
        }
        gaps.dedup();
        gaps
    }
}

/// The value of `:now` at this time since 1970.
pub(crate) fn now_at(time: Duration) -> Value {
    Value::Integer(time.as_secs().cast_signed())
}

/// The `30 s` of "paused for more than 30 s", given the shortest pause that has gone wrong.
pub(crate) fn more_than(shortest: Duration) -> Duration {
    let counts_whole_seconds = (shortest + PHASE).subsec_millis() == 0;
    if !counts_whole_seconds {
        // A clock that counts milliseconds ends a lease of 30 s after 30,001 of them.
        let counts_milliseconds = shortest.subsec_millis() % 10 == 1;
        return if counts_milliseconds {
            shortest.saturating_sub(Duration::from_millis(1))
        } else {
            shortest
        };
    }
    // With `<=`, a lease of 30 s may end after 29.001 s. Any pause of more than 30 s outlasts it.
    let seconds = shortest.as_secs();
    Duration::from_secs(if (seconds + 1).is_multiple_of(5) { seconds + 1 } else { seconds })
}
