//! Two workers may have spent their turns on the same mail of an outbox, and left the next one. Real
//! workers poll again, so that mail is only late. This tells such work from a lost write.

use super::{
    engine::{Content, Engine, Found, START},
    limit::{Halt, Limit},
    rows::{is_same, keeps_writes},
};

/// Whether polling takes an order's `content` to the same result as a serial run's.
///
/// Each of `pollers` has to get there by itself. If it takes a certain worker, that worker's request
/// was lost, and nobody would send it again.
pub(super) fn settles_alike(
    engine: &mut dyn Engine,
    content: Content,
    serial: Content,
    pollers: &[usize],
    reapers: &[usize],
) -> Result<bool, Halt> {
    if is_same(&engine.result(content)?, &engine.result(serial)?) {
        return Ok(false);
    }
    for &poller in pollers {
        let Some(right) = settle(engine, serial, poller, reapers)? else { return Ok(false) };
        let Some(result) = settle(engine, content, poller, reapers)? else { return Ok(false) };
        if !is_same(&result, &right) {
            return Ok(false);
        }
    }
    Ok(!pollers.is_empty())
}

/// The result once a poll finds nothing to do. `None` if that takes too many polls, or if a poll
/// does more than the work that was left.
fn settle(
    engine: &mut dyn Engine,
    start: Content,
    poller: usize,
    reapers: &[usize],
) -> Result<Option<Found>, Halt> {
    let Some(clock) = engine.clock() else { return Ok(None) };
    // Leases expire between two polls, and all polls together fit into one long pause.
    let wait = clock.longest_pause.min(clock.uncapped_pause / Limit::POLLS);
    let last_grant = 2 * engine.exercise().workers.len() - 1;

    let mut content = start;
    for _ in 0..Limit::POLLS {
        let before = engine.later(content, wait)?;
        let mut has_succeeded = false;
        content = before;
        for &worker in reapers.iter().chain([&poller]) {
            let run = engine.run_turn(content, worker, last_grant)?;
            for &step in &run.contents {
                if engine.is_forbidden(step)? {
                    return Ok(None);
                }
            }
            content = run.end(content);
            has_succeeded = run.has_succeeded;
        }
        if repairs_a_row(engine, start, content)? {
            return Ok(None);
        }

        let result = engine.result(content)?;
        let is_idle = !has_succeeded || engine.tables(content) == engine.tables(before);
        if is_idle && is_same(&result, &engine.result(before)?) {
            return Ok(Some(result));
        }
    }
    Ok(None)
}

/// Whether polling has changed a row that the workers had already written. The tables alone can't
/// tell, since each poll may write to a lease. Nor can the result alone, since it may be a count.
fn repairs_a_row(engine: &mut dyn Engine, written: Content, polled: Content) -> Result<bool, Halt> {
    let keeps_result =
        keeps_writes(&engine.result(START)?, &engine.result(written)?, &engine.result(polled)?);
    let keeps_tables =
        keeps_writes(&engine.tables(START), &engine.tables(written), &engine.tables(polled));
    Ok(!keeps_result && !keeps_tables)
}
