//! An axis on which time runs evenly, except for a wait that would leave no room for the rest of the story.

use fencelab::time::Ms;

/// A wait is skipped if it's over this many times as long as the rest, which would then get under a quarter of the axis.
const LONG_WAIT: f64 = 3.0;

/// A time at which something happens, and its place on the axis.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Moment {
    /// The time.
    pub at: Ms,
    /// The distance from the beginning of the axis, in pixels.
    pub offset: f64,
    /// Whether the time since the moment before is drawn shorter than it is.
    pub follows_skip: bool,
}

/// Places these times, which are sorted and different, on an axis of this length. Skipped waits take half of it, so a
/// bar that spans the break is still longer than any that doesn't.
pub(super) fn place(times: &[Ms], length: f64) -> Vec<Moment> {
    let gaps: Vec<f64> = times.windows(2).map(|pair| pair[1].minus(pair[0]).0.into()).collect();
    let shortest_wait = shortest_skipped(&gaps).unwrap_or(f64::INFINITY);
    let skipped: f64 = gaps.iter().filter(|gap| **gap >= shortest_wait).sum();
    let rest: f64 = gaps.iter().filter(|gap| **gap < shortest_wait).sum();
    let share = if skipped > 0.0 { length / 2.0 } else { length };

    let mut offset = 0.0;
    let mut moments = Vec::new();
    for (&at, gap) in times.iter().zip([0.0].into_iter().chain(gaps)) {
        let follows_skip = gap >= shortest_wait;
        let whole = if follows_skip { skipped } else { rest.max(1.0) };
        offset += gap / whole * share;
        moments.push(Moment { at, offset, follows_skip });
    }
    moments
}

/// The shortest gap to skip. Several waits are skipped together only if each has a few steps beside it, as the runs of an
/// hourly job do. Otherwise, those waits are the story.
fn shortest_skipped(gaps: &[f64]) -> Option<f64> {
    let mut longest_first = gaps.to_vec();
    longest_first.sort_by(|one, other| other.total_cmp(one));

    let mut rest: f64 = gaps.iter().sum();
    for wait in longest_first.into_iter().take((gaps.len() / 3).max(1)) {
        rest -= wait;
        if rest > 0.0 && wait > LONG_WAIT * rest {
            return Some(wait);
        }
    }
    None
}

/// The distance of a time from the beginning of the axis. What comes after the last moment is beyond its end.
pub(super) fn offset(moments: &[Moment], at: Ms) -> f64 {
    let next = moments.partition_point(|moment| moment.at < at);
    let Some(after) = moments.get(next) else { return f64::from(u32::MAX) };
    let Some(before) = next.checked_sub(1).map(|place| moments[place]) else { return 0.0 };
    let part = f64::from(at.minus(before.at).0) / f64::from(after.at.minus(before.at).0);
    before.offset + part * (after.offset - before.offset)
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The offset of each time in seconds, with `//` for a break.
    fn axis(seconds: &[u32], length: f64) -> String {
        let times: Vec<Ms> = seconds.iter().map(|time| Ms(time * 1_000)).collect();
        let marks = place(&times, length).into_iter().map(|moment| {
            format!("{}{:.0}", if moment.follows_skip { "// " } else { "" }, moment.offset)
        });
        marks.collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn time_runs_evenly_however_narrow_the_axis_is() {
        assert_eq!(axis(&[0, 1, 10, 11, 13, 16], 160.0), "0 10 100 110 130 160");
        assert_eq!(axis(&[0, 1, 30, 31, 41, 71], 71.0), "0 1 30 31 41 71");
        assert_eq!(axis(&[0, 3_600], 100.0), "0 100");
        assert_eq!(axis(&[5], 100.0), "0");
    }

    #[test]
    fn a_wait_is_skipped_once_the_rest_would_get_less_than_a_quarter() {
        assert_eq!(axis(&[0, 5, 35, 40], 40.0), "0 5 35 40");
        assert_eq!(axis(&[0, 5, 36, 41], 40.0), "0 10 // 30 40");
        assert_eq!(axis(&[0, 1, 2, 3_602, 3_603, 7_203, 7_204], 80.0), "0 10 20 // 40 50 // 70 80");
    }

    #[test]
    fn a_time_between_two_moments_is_placed_in_proportion() {
        assert_eq!(offset(&place(&[Ms(0), Ms(1_000)], 100.0), Ms(250)), 25.0);
    }
}
