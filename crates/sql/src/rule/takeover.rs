//! Tries whether a lease really expires: one worker takes the lock and stops, time passes, and
//! another one tries.

use super::{
    engine::{Content, Engine},
    limit::Halt,
    rows::keeps_writes,
};
use crate::script::{file::Lock, lex::orderings};
use std::time::Duration;

/// A holder loses its lock while it's paused.
#[derive(Clone, Copy)]
pub(crate) struct Takeover {
    /// What the holder has found.
    pub(crate) start: Content,
    pub(crate) holder: usize,
    /// The worker that gets the lock next, or the reaper that takes it away.
    pub(crate) successor: usize,
    pub(crate) wait: Duration,
}

/// The takeover without any wait, or else the one after the first of `waits` that allows one.
pub(crate) fn find_takeover(
    engine: &mut dyn Engine,
    starts: &[Content],
    waits: &[Duration],
) -> Result<Option<Takeover>, Halt> {
    if engine.exercise().lock != Lock::Statement {
        return Ok(None);
    }
    let workers = 0..engine.exercise().workers.len();
    for &wait in [Duration::ZERO].iter().chain(waits) {
        for holder in workers.clone() {
            for successor in workers.clone().filter(|worker| *worker != holder) {
                for &start in starts {
                    let takeover = Takeover { start, holder, successor, wait };
                    if takeover.is_possible(engine)? {
                        return Ok(Some(takeover));
                    }
                }
            }
        }
    }
    Ok(None)
}

impl Takeover {
    fn is_possible(self, engine: &mut dyn Engine) -> Result<bool, Halt> {
        let first = engine.run_turn(self.start, self.holder, 0)?;
        let Some(grant_step) = first.grant_step else { return Ok(false) };
        let held = engine.later(first.contents[grant_step], self.wait)?;
        let second = engine.run_turn(held, self.successor, 1)?;
        let end = second.grant_step.map_or(second.end(held), |step| second.contents[step]);

        let [before, held, after] = [self.start, held, end].map(|content| engine.tables(content));
        let changes_lease = !keeps_writes(&before, &held, &after);
        if !engine.plan().takes_lock(self.successor) {
            let queries = engine.plan().queries_of_worker(self.successor);
            let mut code = queries.iter().flat_map(|query| &query.code);
            return Ok(changes_lease && code.any(|tokens| orderings(tokens) > 0));
        }
        // Without a clock, a grant that leaves the holder's row alone is for another job.
        Ok(second.grant_step.is_some() && (changes_lease || engine.clock().is_some()))
    }
}
