//! Difference-bound matrices (DBMs), the usual representation of a zone of a timed automaton. This file knows nothing of
//! locks or timers.
//!
//! Row `x`, column `y` holds an upper bound on `x - y`. Clock 0 is the reference clock, which is always zero, so column 0
//! has each clock's upper bound, and row 0 its negated lower bound. For example, `3 <= x <= 10` is:
//!
//! ```text
//!        0    x
//!   0    0   -3
//!   x   10    0
//! ```
//!
//! Times are whole milliseconds, so bounds need no flag for strictness: `x < 10` is `x <= 9`.

/// The bound of a difference that can be of any size. It leaves room to add a finite bound without overflow.
const INFINITY: i64 = i64::MAX / 4;

/// A clock's row and column in a matrix.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Clock(usize);

impl Clock {
    /// The clock that is always zero.
    pub(super) const REFERENCE: Self = Self(0);

    /// One of the other clocks, counted from 0.
    pub(super) fn nth(index: usize) -> Self {
        Self(index + 1)
    }
}

/// No values of the clocks satisfy the constraints.
#[derive(PartialEq, Eq, Debug)]
pub(super) struct EmptyZone;

/// A non-empty set of clock values, in canonical form: every bound is as tight as the others imply.
///
/// Each operation preserves that form, so none needs a full Floyd-Warshall closure, and two matrices describe the same
/// set only if they're equal.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct Dbm {
    /// `Interned` estimates memory from what is hashed, so another layout would move the point at which a search stops.
    bounds: Vec<Vec<i64>>,
}

impl Dbm {
    /// A matrix with only the reference clock.
    pub(super) fn without_clocks() -> Self {
        Self { bounds: vec![vec![0]] }
    }

    /// The upper bound on `x - y`.
    fn bound(&self, x: Clock, y: Clock) -> i64 {
        self.bounds[x.0][y.0]
    }

    /// The lower bound on `x - y`, if there is one.
    pub(super) fn min_difference(&self, x: Clock, y: Clock) -> Option<i64> {
        let opposite = self.bound(y, x);
        if opposite == INFINITY { None } else { Some(-opposite) }
    }

    /// Lets any amount of time pass (the operation *up*). Clocks lose their upper bounds, and keep their differences.
    pub(super) fn delay(&mut self) {
        for row in &mut self.bounds[1..] {
            row[Clock::REFERENCE.0] = INFINITY;
        }
    }

    /// Intersects the zone with `clock >= min`.
    pub(super) fn at_least(&mut self, clock: Clock, min: i64) -> Result<(), EmptyZone> {
        self.constrain(Clock::REFERENCE, clock, -min)
    }

    /// Intersects the zone with `clock <= max`.
    pub(super) fn at_most(&mut self, clock: Clock, max: i64) -> Result<(), EmptyZone> {
        self.constrain(clock, Clock::REFERENCE, max)
    }

    /// Intersects the zone with `x - y <= bound`, and restores the canonical form in quadratic time.
    fn constrain(&mut self, x: Clock, y: Clock, bound: i64) -> Result<(), EmptyZone> {
        let is_negative_cycle = bound + self.bound(y, x) < 0;
        if is_negative_cycle {
            return Err(EmptyZone);
        }
        if bound >= self.bound(x, y) {
            return Ok(());
        }

        // Bounds are the lengths of shortest paths between clocks. Only a path over the new edge, x to y, can be shorter.
        let from_y = self.bounds[y.0].clone();
        for row in &mut self.bounds {
            let to_x = row[x.0];
            if to_x == INFINITY {
                continue;
            }
            for (shortest, &onward) in row.iter_mut().zip(&from_y) {
                if onward != INFINITY {
                    *shortest = (*shortest).min(to_x + bound + onward);
                }
            }
        }
        Ok(())
    }

    /// Allows for the clock having been reset at any moment since its last known reset, or not at all. The clock keeps its
    /// upper bounds, and its only lower bound is zero. (The operation *free* would drop the upper bounds, too.)
    pub(super) fn drop_lower_bounds(&mut self, clock: Clock) {
        for row in &mut self.bounds {
            row[clock.0] = row[Clock::REFERENCE.0];
        }
        self.bounds[clock.0][clock.0] = 0;
    }

    /// A matrix whose nth clock is a copy of `sources[n]`. That does two operations at once: a copy of the reference clock
    /// is a *reset*, and a clock that nothing copies is projected away.
    pub(super) fn copy_clocks(&self, sources: &[Clock]) -> Self {
        let mut bounds = Vec::with_capacity(sources.len() + 1);
        bounds.push(self.copy_row(Clock::REFERENCE, sources));
        for &source in sources {
            bounds.push(self.copy_row(source, sources));
        }
        Self { bounds }
    }

    fn copy_row(&self, x: Clock, columns: &[Clock]) -> Vec<i64> {
        let mut row = Vec::with_capacity(columns.len() + 1);
        row.push(self.bound(x, Clock::REFERENCE));
        for &y in columns {
            row.push(self.bound(x, y));
        }
        row
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const X: Clock = Clock(1);
    const Y: Clock = Clock(2);

    /// Clock X has run for 3 to 10 ms when clock Y starts, and then any time passes.
    fn staggered() -> Result<Dbm, EmptyZone> {
        let mut dbm = Dbm::without_clocks().copy_clocks(&[Clock::REFERENCE]);
        dbm.delay();
        dbm.at_least(X, 3)?;
        dbm.at_most(X, 10)?;
        assert_eq!(dbm.bounds, [[0, -3], [10, 0]]);

        let mut dbm = dbm.copy_clocks(&[X, Clock::REFERENCE]);
        dbm.delay();
        Ok(dbm)
    }

    #[test]
    fn a_delay_drops_upper_bounds_and_keeps_differences() -> Result<(), EmptyZone> {
        assert_eq!(staggered()?.bounds, [[0, -3, 0], [INFINITY, 0, 10], [INFINITY, -3, 0]]);
        Ok(())
    }

    #[test]
    fn a_constraint_tightens_every_bound_that_it_implies() -> Result<(), EmptyZone> {
        let mut dbm = staggered()?;
        dbm.at_most(X, 8)?;
        dbm.at_least(Y, 4)?;

        // 7 <= x <= 8, 4 <= y <= 5, and 3 <= x - y <= 4.
        assert_eq!(dbm.bounds, [[0, -7, -4], [8, 0, 4], [5, -3, 0]]);
        Ok(())
    }

    #[test]
    fn bounds_are_inclusive_and_a_contradiction_empties_the_zone() -> Result<(), EmptyZone> {
        let mut dbm = staggered()?;
        dbm.at_most(X, 8)?;

        assert_eq!(dbm.clone().at_least(Y, 5), Ok(()));
        assert_eq!(dbm.at_least(Y, 6), Err(EmptyZone));
        Ok(())
    }

    #[test]
    fn a_clock_that_is_projected_away_leaves_what_it_implied() -> Result<(), EmptyZone> {
        let mut dbm = staggered()?;
        dbm.at_most(X, 8)?;

        assert_eq!(dbm.copy_clocks(&[Y]).bounds, [[0, 0], [5, 0]]);
        Ok(())
    }

    #[test]
    fn a_clock_that_may_have_been_reset_keeps_only_its_upper_bounds() -> Result<(), EmptyZone> {
        let mut dbm = staggered()?;
        assert_eq!(dbm.min_difference(X, Y), Some(3));

        dbm.drop_lower_bounds(X);
        assert_eq!(dbm.min_difference(X, Y), None);
        assert_eq!(dbm.bounds, [[0, 0, 0], [INFINITY, 0, 10], [INFINITY, INFINITY, 0]]);
        Ok(())
    }

    #[test]
    fn every_sequence_of_operations_keeps_the_canonical_form() -> Result<(), EmptyZone> {
        assert_stays_canonical(&staggered()?, 4);
        Ok(())
    }

    fn assert_stays_canonical(dbm: &Dbm, depth: u32) {
        let clocks = [Clock::REFERENCE, X, Y];
        for from in clocks {
            for via in clocks {
                for to in clocks {
                    let first = dbm.bound(from, via);
                    let second = dbm.bound(via, to);
                    if first != INFINITY && second != INFINITY {
                        assert!(dbm.bound(from, to) <= first + second, "{dbm:?}");
                    }
                }
            }
        }

        if depth > 0 {
            for next in after_one_operation(dbm) {
                assert_stays_canonical(&next, depth - 1);
            }
        }
    }

    fn after_one_operation(dbm: &Dbm) -> Vec<Dbm> {
        let mut delayed = dbm.clone();
        delayed.delay();
        let mut widened = dbm.clone();
        widened.drop_lower_bounds(X);
        let mut results = vec![delayed, widened, dbm.copy_clocks(&[Y, Clock::REFERENCE])];

        for (x, y, bound) in [(X, Clock::REFERENCE, 8), (Clock::REFERENCE, Y, -4), (Y, X, -5)] {
            let mut constrained = dbm.clone();
            if constrained.constrain(x, y, bound).is_ok() {
                results.push(constrained);
            }
        }
        results
    }
}
