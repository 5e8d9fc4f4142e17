//! A system of difference constraints on the times of a path, solved with the Bellman-Ford algorithm.

use super::path::TransitionId;
use crate::time::Ms;
use std::ops::Index;

/// No path that anybody would read needs more rounds.
const ROUNDS_MAX: usize = 200;

/// What is still on its way when a path ends arrives this much later.
const AFTERMATH: Ms = Ms(1_000);

/// `time[to] - time[from] >= min`, in milliseconds.
struct Constraint {
    from: TransitionId,
    to: TransitionId,
    min: i64,
}

pub(super) struct Constraints {
    /// A lower bound on each transition's time.
    earliest: Vec<i64>,
    constraints: Vec<Constraint>,
}

impl Constraints {
    pub(super) fn new(earliest: impl Iterator<Item = Ms>) -> Self {
        Self { earliest: earliest.map(|time| time.0.into()).collect(), constraints: Vec::new() }
    }

    /// Requires `to` to come at least `min` milliseconds after `from`.
    pub(super) fn at_least(&mut self, from: TransitionId, to: TransitionId, min: i64) {
        self.constraints.push(Constraint { from, to, min });
    }

    /// Requires `to` to come at most `max` milliseconds after `from`.
    pub(super) fn at_most(&mut self, from: TransitionId, to: TransitionId, max: i64) {
        self.at_least(to, from, -max);
    }

    /// The earliest times that satisfy every constraint. `None` if the constraints contradict each other, or
    /// haven't settled after [`ROUNDS_MAX`] rounds.
    pub(super) fn solve(self) -> Option<Times> {
        let mut times = self.earliest;

        // Times that still move after one round for each transition are pushed by a cycle, and would move for ever.
        for _ in 0..=times.len().min(ROUNDS_MAX) {
            let mut has_moved = false;
            for Constraint { from, to, min } in &self.constraints {
                let earliest = times[from.index()] + min;
                if times[to.index()] < earliest {
                    times[to.index()] = earliest;
                    has_moved = true;
                }
            }
            if !has_moved {
                return Some(Times::new(&times));
            }
        }
        None
    }
}

/// The time of each transition of a path, and of the path's end.
#[derive(Clone)]
pub(super) struct Times(Vec<Ms>);

impl Times {
    fn new(solution: &[i64]) -> Self {
        // A timeline ends after a day. What would come later happens then, in the same order.
        let within_day = |time: &i64| u32::try_from(*time).map_or(Ms::MAX, Ms).min(Ms::MAX);
        let mut times: Vec<Ms> = solution.iter().map(within_day).collect();
        let last = times.last().copied().unwrap_or_default();
        times.push(last.plus(AFTERMATH));
        Self(times)
    }

    /// How much time passes from one transition to a later one.
    pub(super) fn between(&self, from: TransitionId, to: TransitionId) -> Ms {
        self[to].minus(self[from])
    }

    /// The time of each transition, in the order of the path.
    pub(super) fn of_transitions(&self) -> &[Ms] {
        &self.0[..self.0.len() - 1]
    }
}

impl Index<TransitionId> for Times {
    type Output = Ms;

    fn index(&self, id: TransitionId) -> &Ms {
        &self.0[id.index()]
    }
}
