//! How much a move asks of an example's reader. A path costs the sum of its moves. An ordinary step costs 2 or 3, an
//! expiry as much as several steps, a fault as much as two expiries, and what would puzzle a reader costs most.

use crate::{
    explore::model::{Kind, Move, World},
    ids::LockId,
    sim::Task,
};

/// The cost of a move in this state. `last_actor` has made the move before it.
pub(super) fn cost(world: &World, state: &[u32], next: Move, last_actor: Option<usize>) -> u32 {
    let situation = Situation { world, state };
    let mut cost = situation.cost_of_kind(next);

    // A story is easier to follow if each client does several steps in a row.
    if next.actor.is_some() && next.actor != last_actor {
        cost += 3;
    }
    // Whatever overtakes a write gives that write a `delay`.
    if situation.has_write_under_way() && !matches!(next.kind, Kind::Pending(..)) {
        cost += 2;
    }
    cost
}

struct Situation<'s> {
    world: &'s World<'s>,
    state: &'s [u32],
}

impl Situation<'_> {
    fn cost_of_kind(&self, next: Move) -> u32 {
        match next.kind {
            Kind::Step if next.loses_answer => 38,
            // A job that is longer than its lease ends before that lease does, which a reader would take for a mistake.
            Kind::Pending(..) if self.ends_long_job_within_lease(next) => 100,
            // B's job ends while A's is still running, which takes a pause of A to explain.
            Kind::Pending(..) if self.overtakes_job(next) => 15,
            Kind::Pass(lock, _) => self.cost_of_expiry(lock),
            Kind::Lapse(_) => 16,
            Kind::Fault(_) | Kind::Pending(_, Some(_)) => 30,
            // A client whose lease has expired should wake up only after the next holder has begun.
            Kind::Step | Kind::Pending(..) if self.has_lost_lock_to_nobody(next) => 5,
            Kind::Step if self.locks_held(next).next().is_none() => 3,
            Kind::Step | Kind::Pending(..) | Kind::Hear | Kind::Notice(_) => 2,
        }
    }

    fn cost_of_expiry(&self, lock: LockId) -> u32 {
        let rules = self.world.rules;
        let Some(holder) = self.world.holder(self.state, lock) else { return 16 };
        let holder = self.world.actor(self.state, holder);

        // With short pauses, an example should first show the wait for another lock that uses this lease up.
        if rules.options.leases_outlast_pauses()
            && holder.wants(rules.scenario).is_some()
            && !holder.has_waited
        {
            return 60;
        }
        // A watchdog that fails, or a job that is too long, says more than a pause just before or after the job.
        let is_during_job = holder.pending.iter().any(|task| {
            matches!(task, Task::RenewForJob(_)) || self.outlasts_lease(task.line(), lock)
        });
        if is_during_job { 12 } else { 16 }
    }

    /// The locks that the move's actor holds. For a move without an actor, the locks that are free.
    fn locks_held(&self, next: Move) -> impl Iterator<Item = LockId> {
        let locks = self.world.rules.scenario.locks();
        locks.filter(move |lock| self.world.holder(self.state, *lock) == next.actor)
    }

    /// Whether the move's actor was the last to hold a lock that is free now.
    fn has_lost_lock_to_nobody(&self, next: Move) -> bool {
        let leases = &self.world.service(self.state).part.leases;
        self.world.rules.scenario.locks().any(|lock| {
            let last_holder = leases.last_holder(lock).map(|client| client.index());
            self.world.holder(self.state, lock).is_none() && last_holder == next.actor
        })
    }

    fn ends_long_job_within_lease(&self, next: Move) -> bool {
        let Some(step) = next.step else { return false };
        self.locks_held(next).any(|lock| self.outlasts_lease(step, lock))
    }

    /// Whether the step is a job that takes at least a whole lease, and doesn't renew it in time.
    fn outlasts_lease(&self, step: usize, lock: LockId) -> bool {
        let scenario = self.world.rules.scenario;
        let Some(job) = scenario.steps[step].job() else { return false };
        scenario.keeps_alive(step) != Some(lock) && job.length.value >= scenario.lease(lock)
    }

    fn overtakes_job(&self, next: Move) -> bool {
        let scenario = self.world.rules.scenario;
        let is_job_without_watchdog = |step: usize| {
            scenario.steps[step].job().is_some() && scenario.keeps_alive(step).is_none()
        };
        let earlier_actors = 0..next.actor.unwrap_or(0);
        let mut their_tasks =
            earlier_actors.flat_map(|actor| &self.world.actor(self.state, actor).pending);
        next.step.is_some_and(is_job_without_watchdog)
            && their_tasks.any(|task| is_job_without_watchdog(task.line()))
    }

    fn has_write_under_way(&self) -> bool {
        let actors = 0..self.world.rules.scenario.scripts.len();
        let mut tasks = actors.flat_map(|actor| &self.world.actor(self.state, actor).pending);
        tasks.any(|task| matches!(task, Task::Arrive { .. }))
    }
}
