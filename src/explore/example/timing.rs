//! The choices that a path leaves open when it gets its times.

use super::path::Path;
use crate::{explore::timed::Pace, sim::EventKind, time::Ms};

/// How to give a path its times.
#[derive(Clone, Copy)]
pub(super) struct Timing {
    /// How far apart transitions are, where nothing else decides that.
    pub(super) spacing: Ms,
    /// How long stores take from check to write, if the example changes the text's `gap`.
    pub(super) gap: Option<Ms>,
    /// Replicas lag as far behind as the text says. Otherwise, the example changes each failover's `losing`.
    pub(super) keeps_lag: bool,
    pub(super) pace: Pace,
}

/// The timings to try, without spacing. The text's own gap and lag come first, but they may not fit this path.
pub(super) fn timings(path: Path, pace: Pace) -> Vec<Timing> {
    let fails_over =
        path.ids().filter_map(|id| path.step(id)).any(|step| step.failover().is_some());

    let mut timings = Vec::new();
    for gap in gaps(path) {
        let timing = Timing { spacing: Ms::ZERO, gap, keeps_lag: true, pace };
        timings.push(timing);
        if fails_over {
            timings.push(Timing { keeps_lag: false, ..timing });
        }
    }
    timings
}

/// A slow store is a kind of pause. So with long pauses, its gap may grow until up to two leases fit into it.
fn gaps(path: Path) -> Vec<Option<Ms>> {
    let mut gaps = vec![None];
    let is_check = |kind| matches!(kind, EventKind::WriteChecked { .. });
    let has_gap = path.transitions.iter().any(|transition| transition.has(is_check));
    if !has_gap || path.world.rules.options.leases_outlast_pauses() {
        return gaps;
    }

    let scenario = path.scenario();
    let expiring = scenario.locks().filter(|lock| !scenario.never_expires(*lock));
    let longest_lease = expiring.map(|lock| scenario.lease(lock)).max().unwrap_or_default();
    for leases in 0..=2 {
        for extra in [Ms(1_000), Ms(5_000)] {
            gaps.push(Some(Ms(longest_lease.0 * leases).plus(extra)));
        }
    }
    gaps
}
