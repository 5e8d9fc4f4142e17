//! The moves in which a client runs its next instruction, with or without an answer, or crashes before it.

use super::{making::Making, parts::Actor};
use crate::{
    ids::{ClientId, LockId},
    program::{LockView, Op, Reply},
    sim::{EventKind, Task},
    time::Ms,
    timeline::ast::Action,
};
use std::mem::take;

impl Making<'_, '_> {
    pub(super) fn step(&mut self, client: Option<ClientId>) -> Option<()> {
        let scenario = self.rules.scenario;
        let actor = &mut self.parts.actors[0];
        if !actor.implied.is_empty() {
            let step = actor.implied.remove(0);
            self.run(Task::Line(step));
            return Some(());
        }
        let task = match actor.next_op(scenario)? {
            Op::Check(lock) => return self.check(lock),
            Op::Try(_) if self.turn_away(Reply::Denied) => return Some(()),
            Op::Do(step) if self.begins_to_wait_for_lock(step) => return Some(()),
            Op::Do(step) | Op::Try(step) => match scenario.steps[step].wait() {
                Some(length) => {
                    self.sleep(length);
                    return Some(());
                }
                None => Task::Line(step),
            },
            Op::Restart => Task::Resume(client?),
            Op::Unless(..) | Op::Jump(_) => return None,
        };
        let actor = &mut self.parts.actors[0];
        actor.worker.at += 1;
        actor.has_waited = false;
        self.run(task);
        self.use_up_unreachable_leases();
        Some(())
    }

    /// The request has its effect, and the worker learns nothing.
    pub(super) fn step_unanswered(&mut self, client: ClientId) -> Option<()> {
        let scenario = self.rules.scenario;
        let Some(index) = self.parts.actors[0].next_op(scenario)?.statement() else {
            return self.step(Some(client));
        };
        if self.turn_away(Reply::Unanswered) {
            return Some(());
        }
        let step = &scenario.steps[index];
        // A worker that insists on the lock asks again.
        self.parts.actors[0].worker.at += usize::from(!step.insists);
        match *step.action()? {
            Action::Ask(_) | Action::Mint(_) => self.run(Task::Line(step.unanswered?)),
            Action::Read { store, row, .. } => {
                if let Some(raise) = step.unanswered {
                    self.raise_unheard(raise);
                }
                self.record(index, EventKind::StoreUnreachable { client, store, row });
            }
            _ => self.raise_unheard(index),
        }
        Some(())
    }

    /// The simulator can't lose the answer to a raise, so the client's memory is put back.
    fn raise_unheard(&mut self, step: usize) {
        let before = self.parts.actors[0].client.clone();
        self.run(Task::Line(step));
        self.parts.actors[0].client = before;
    }

    fn check(&mut self, lock: LockId) -> Option<()> {
        let locks = LockView { leases: &self.parts.service.as_ref()?.part.leases, now: Ms::ZERO };
        let Actor { worker, client, .. } = &mut self.parts.actors[0];
        worker.check(&client.machine, lock, locks);
        Some(())
    }

    fn turn_away(&mut self, reply: Reply) -> bool {
        let scenario = self.rules.scenario;
        let Some(service) = &self.parts.service else { return false };
        let locks = LockView { leases: &service.part.leases, now: Ms::ZERO };
        let actor = &mut self.parts.actors[0];
        actor.worker.turn_away(
            &scenario.scripts[actor.index].code,
            &scenario.timeline,
            locks,
            reply,
        )
    }

    /// Begins or ends a `wait`.
    fn sleep(&mut self, length: Ms) {
        let actor = &mut self.parts.actors[0];
        if take(&mut actor.sleeps) {
            actor.worker.at += 1;
        } else {
            actor.sleeps = true;
            self.use_leases(length);
        }
    }

    /// With short pauses, waiting for a second lock uses up the first one's lease. Noting that is a move of its own.
    /// Returns whether this is that move.
    fn begins_to_wait_for_lock(&mut self, step: usize) -> bool {
        let scenario = self.rules.scenario;
        let step = &scenario.steps[step];
        let actor = &mut self.parts.actors[0];
        let wanted =
            step.acquires().filter(|_| step.insists && self.rules.options.leases_outlast_pauses());
        let (Some(wanted), Some(service)) = (wanted, &self.parts.service) else { return false };
        let leases = &service.part.leases;
        let holds = |lock| {
            leases.holder(Ms::ZERO, lock).is_some_and(|grant| grant.holder.index() == actor.index)
        };
        let has_lease = scenario.locks().any(|lock| holds(lock) && !scenario.never_expires(lock));
        if actor.has_waited || !has_lease || !leases.is_taken(wanted) || holds(wanted) {
            return false;
        }
        actor.has_waited = true;
        let length = scenario.longest_wait(actor.index, wanted);
        self.use_leases(length);
        true
    }

    fn use_leases(&mut self, length: Ms) {
        if self.rules.options.leases_outlast_pauses() {
            for lock in self.rules.scenario.locks() {
                let used = self.parts.actors[0].worked.entry(lock).or_default();
                *used = used.plus(length);
            }
        }
    }

    /// The client crashes for good. It misses the writes of tasks that it would have sent if all had gone well.
    pub(super) fn crash(&mut self, crash: usize) {
        let scenario = self.rules.scenario;
        self.run(Task::Line(crash));
        let actor = &mut self.parts.actors[0];
        actor.sleeps = false;
        let mut missed = take(&mut actor.implied);
        let is_write = |task: &_| matches!(task, Task::Arrive { request, .. } if !request.copy);
        if actor.pending.iter().any(is_write) {
            actor.worker.reply = Some(Reply::Accepted);
        }
        actor.branch(scenario);
        while let Some(op) = actor.next_op(scenario) {
            let step = op.statement().map(|index| &scenario.steps[index]);
            actor.worker.reply = match step {
                Some(step) if step.takes_time() => actor.worker.reply,
                Some(step) if step.ask().is_none() => Some(Reply::Accepted),
                _ => Some(Reply::Granted),
            };
            actor.worker.at += 1;
            actor.branch(scenario);
            missed.extend(op.statement());
        }
        for step in missed {
            if scenario.steps[step].write().is_some_and(|write| write.task.is_some()) {
                self.run(Task::Line(step));
            }
        }
    }
}
