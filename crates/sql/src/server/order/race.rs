//! Lets the workers send their statements at the same moment. Only so can one of them get between
//! the read and the write of another's statement.

use super::{Order, Stage};
use crate::rule::{action::Action, limit::Halt};

/// Every so many races, the workers start from a common gate.
const GATE_INTERVAL: usize = 20;

impl Order<'_, '_> {
    /// Runs all first tries. A race's number picks who starts first, how many statements that
    /// worker is ahead, and whether a long time passes before the others start.
    pub(in crate::server) fn race(&mut self, number: usize) -> Result<(), Halt> {
        let count = self.stages.len();
        let (has_head_start, waits, variant) = (number % 2 == 1, number % 4 >= 2, number / 4);
        let first = variant % count;
        let plan = self.runner.plan;
        let statements = plan.rest_of_role(plan.steps[plan.steps_of[first].start].start).len();
        let head_start = if has_head_start { 1 + variant / count % statements } else { 0 };
        self.set_racing(true);
        self.perform(Action::Acquire(first).at_once(), false)?;
        for _ in 0..head_start {
            if self.stages[first] == Stage::Ready && !self.ending.is_forbidden {
                self.perform(Action::Step(first).at_once(), false)?;
            }
        }
        let may_wait = !has_head_start || !self.settings.assumptions.short_pauses;
        let mut wait =
            self.runner.clock.filter(|_| waits && may_wait).map(|clock| clock.long_pause);
        for worker in (1..count).map(|later| (first + later) % count) {
            let action = Action::Acquire(worker);
            self.perform(wait.take().map_or(action.at_once(), |wait| action.after(wait)), false)?;
        }
        while !self.ending.is_forbidden {
            let ready: Vec<_> = self
                .started
                .iter()
                .copied()
                .filter(|own| self.stages[*own] == Stage::Ready)
                .collect();
            let Some(&last) = ready.last() else { break };
            let is_gated = number.is_multiple_of(GATE_INTERVAL) && self.close_gate()?;
            for worker in ready {
                self.send(Action::Step(worker), false)?;
            }
            if is_gated {
                self.await_senders()?;
                self.runner.tables.unlock_rows()?;
            }
            self.settle(last)?;
        }
        Ok(())
    }

    /// Locks all rows, so that each worker gets as far as its first lock, and waits there. On a
    /// busy machine, one worker's statement would often be over before the other's has begun.
    fn close_gate(&self) -> Result<bool, Halt> {
        let clients = &self.runner.clients;
        let may_hold_locks = (0..clients.len()).any(|worker| {
            let client = &clients[worker];
            self.has_sent(worker) || client.is_in_transaction || client.has_locked_tables
        });
        if may_hold_locks || self.runner.context.avoids_waits {
            return Ok(false);
        }
        self.runner.tables.lock_rows()
    }

    pub(super) fn set_racing(&mut self, is_racing: bool) {
        for client in &mut self.runner.clients {
            client.is_racing = is_racing;
        }
    }
}
