//! Judges an order whose result may only lack work that the next poll would do.

use super::{Allowed, FirstTry, Judge, has_result, without_outlasted_leases};
use crate::rule::{
    engine::{Content, Engine},
    limit::Halt,
    polling::settles_alike,
};
use std::collections::HashSet;

impl Judge {
    /// Whether the first tries have left what they would if each expired holder had stopped, and
    /// polling then catches up with one of the `allowed` runs.
    pub(super) fn first_tries_only_leave_work(
        &mut self,
        engine: &mut dyn Engine,
        content: Content,
        tries: &[FirstTry],
        allowed: &[Allowed],
    ) -> Result<bool, Halt> {
        let in_time = without_outlasted_leases(tries);
        if !self.allows_polling || in_time == tries {
            return Ok(false);
        }
        let with_stopped_holders = self.allowed(engine, in_time)?;
        if !has_result(engine, &with_stopped_holders, content)? {
            return Ok(false);
        }

        let ends: Vec<_> = allowed.iter().map(|allowed| allowed.content).collect();
        self.settles_like_any(engine, content, tries, &ends)
    }

    /// Whether polling takes `content` to the same result as one of the serial runs' `ends`.
    pub(super) fn settles_like_any(
        &mut self,
        engine: &mut dyn Engine,
        content: Content,
        tries: &[FirstTry],
        ends: &[Content],
    ) -> Result<bool, Halt> {
        if !self.allows_polling || engine.clock().is_none() {
            return Ok(false);
        }
        let pollers = self.pollers(engine, tries);
        let mut results = HashSet::new();
        for &end in ends {
            let is_new = results.insert(engine.result(end)?);
            if is_new && settles_alike(engine, content, end, &pollers, &self.reapers)? {
                self.has_polled = true;
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// The workers of each role in which several share the work, and one has lost its turn.
    fn pollers(&self, engine: &dyn Engine, tries: &[FirstTry]) -> Vec<usize> {
        let steps_of = &engine.plan().steps_of;
        let mut pollers = Vec::new();
        for worker in (0..steps_of.len()).filter(|worker| !self.only_cleans_up(*worker)) {
            let role: Vec<_> =
                tries.iter().filter(|own| steps_of[own.worker] == steps_of[worker]).collect();
            if role.len() > 1 && role.iter().any(|own| !own.has_succeeded || own.outlasts_lease()) {
                pollers.push(worker);
            }
        }
        pollers
    }
}
