//! Finds the columns that get a time. Pauses change times, so no order could be compared by them.

use super::{
    engine::{Content, Engine, START},
    limit::Halt,
    rows::{ColumnName, Rows, Table},
    serial::orders,
};
use crate::script::{file::Exercise, mistake::Problem};
use std::time::Duration;

/// In place of a time, or of another value that differs between equal runs.
pub(crate) const VARYING: &str = "…";

/// A day, an hour, a minute and a second: it changes a time of any precision.
const LARGE_SHIFT: Duration = Duration::from_secs(90_061);

/// It lets nothing expire that the setup has made.
const SMALL_SHIFT: Duration = Duration::from_secs(1);

/// The same content of two runs that differ only in when they've begun.
pub(crate) type Pair = [Content; 2];

/// What the workers leave in turn, each time beside what they leave if they begin a little later.
/// Without a clock, there are none.
pub(crate) fn shifted_pairs(engine: &mut dyn Engine) -> Result<Vec<Pair>, Halt> {
    let Some(clock) = engine.clock() else { return Ok(Vec::new()) };
    let long = clock.uncapped_pause;
    let early = [engine.later(START, SMALL_SHIFT)?, engine.later(START, 2 * SMALL_SHIFT)?];
    let late =
        [engine.later(START, long + LARGE_SHIFT)?, engine.later(START, long + 2 * LARGE_SHIFT)?];
    let mut pairs = Vec::new();
    for order in orders(engine.exercise().workers.len()) {
        for (start, gap) in [(early, Duration::ZERO), (late, long)] {
            add_turns(engine, &order, start, gap, &mut pairs)?;
        }
        // A reaper has work only if another worker has stopped halfway.
        for halfway in steps_of_turn(engine, late, order[0], 0)? {
            let start = [engine.later(halfway[0], long)?, engine.later(halfway[1], long)?];
            pairs.extend(steps_of_turn(engine, start, order[1], 1)?);
        }
    }
    pairs.sort_unstable();
    pairs.dedup();
    Ok(pairs)
}

fn add_turns(
    engine: &mut dyn Engine,
    order: &[usize],
    mut start: Pair,
    gap: Duration,
    pairs: &mut Vec<Pair>,
) -> Result<(), Halt> {
    for (grant, &worker) in order.iter().enumerate() {
        let steps = steps_of_turn(engine, start, worker, grant)?;
        let end = steps.last().copied().unwrap_or(start);
        start = [engine.later(end[0], gap)?, engine.later(end[1], gap)?];
        pairs.extend(steps);
    }
    Ok(())
}

/// None if the worker gets further in one of the two runs: then more than times would differ.
fn steps_of_turn(
    engine: &mut dyn Engine,
    start: Pair,
    worker: usize,
    grant: usize,
) -> Result<Vec<Pair>, Halt> {
    let values = engine.exercise().first_values(worker, grant);
    let one = engine.run_alone(start[0], worker, values.clone())?.contents;
    let other = engine.run_alone(start[1], worker, values)?.contents;
    if one.len() != other.len() {
        return Ok(Vec::new());
    }
    Ok(one.into_iter().zip(other).map(Pair::from).collect())
}

/// Adds the columns that differ between two runs that should be equal. Returns whether any is new.
pub(crate) fn add_differing(columns: &mut Vec<ColumnName>, one: &[Table], other: &[Table]) -> bool {
    let known = columns.len();
    for column in ColumnName::all(one) {
        if !columns.contains(&column) && column.sorted_cells(one) != column.sorted_cells(other) {
            columns.push(column);
        }
    }
    columns.len() > known
}

/// The mistake of a `-- result` with a column that differs between two such runs.
pub(crate) fn varying_result(exercise: &Exercise, one: &[Rows], other: &[Rows]) -> Option<Halt> {
    for (query, (one, other)) in exercise.result.iter().zip(one.iter().zip(other)) {
        for column in &one.columns {
            let name = column.to_lowercase();
            if one.rows.len() == other.rows.len() && one.cells(&name).ne(other.cells(&name)) {
                return Some(Problem::VaryingResult(column.clone()).at(query.line()).into());
            }
        }
    }
    None
}
