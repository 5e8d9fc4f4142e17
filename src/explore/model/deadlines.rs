//! The moves in which a deadline passes, and the little that the model knows of time.

use super::{
    making::Making,
    parts::{Actor, Rules, Service},
};
use crate::{
    explore::scenario::Step,
    ids::{ClientId, LockId},
    lease::Deadline,
    sim::{Event, EventKind, Task},
    time::Ms,
    timeline::ast::{Ask, Peer},
};

impl Making<'_, '_> {
    fn notice(&mut self, client: ClientId, lock: LockId) {
        self.actor(client).into_iter().for_each(|it| it.client.machine.pass(lock));
        self.run(Task::Notice(client, lock));
    }

    /// Before the lease has ended, only a client whose clock is ahead of it, or whose answers are slow, can notice.
    pub(super) fn notice_early(&mut self, client: ClientId, lock: LockId) -> Option<()> {
        let scenario = self.rules.scenario;
        let belief = self.parts.actors[0].client.machine.belief(lock)?;
        let valid = self.parts.service.as_ref()?.part.leases.check_grant(
            Ms::ZERO,
            lock,
            Some(belief.grant),
        );
        let is_odd = |it: &Step| {
            it.action().is_none()
                || it.ask().is_some_and(|ask| *ask != Ask::new(ask.kind, ask.lock))
        };
        let is_in_step = valid.is_ok_and(|it| it.expires_at <= belief.until)
            && scenario.timeline.clients[client.index()].counts_from_request.is_none()
            && !scenario.steps[..scenario.own_steps].iter().any(is_odd);
        (!is_in_step).then(|| self.notice(client, lock))
    }

    pub(super) fn lapse(&mut self, client: ClientId, lock: LockId) -> Option<()> {
        let is_silent = !self.rules.options.short_pauses || is_away(&self.parts.actors[0], lock);
        is_silent.then(|| self.run(Task::LapsePlace { client, lock, since: Ms::ZERO }))
    }

    pub(super) fn pass(&mut self, lock: LockId, deadline: Deadline) -> Option<()> {
        let (rules, service) = (self.rules, self.parts.service.as_mut()?);
        if let Deadline::Lease { grant, .. } = deadline {
            let leases = &service.part.leases;
            let (_, length) = leases.deadlines(lock).into_iter().find(|it| it.0 == deadline)?;
            let holder =
                leases.check_grant(Ms::ZERO, lock, Some(grant)).ok().map(|it| it.holder.index());
            let is_busy =
                |it: &Actor| Some(it.index) == holder && is_busy(rules, it, service, lock);
            if rules.options.lasts() && self.parts.actors.iter().any(is_busy) {
                return None;
            }
            service.outlive(lock, grant, length, rules);
            let ended = service.leased_at.remove(&lock).map(|since| since.plus(length));
            service.time = service.time.max(ended.unwrap_or_default());
        }
        service.part.leases.pass(lock, deadline);
        Some(())
    }

    pub(super) fn expire(&mut self, lock: LockId, deadline: Deadline) {
        self.run(if deadline == Deadline::Delay {
            Task::NextInLine(lock)
        } else {
            Task::ExpireLease(lock)
        });
        // A holder that isn't paused notices by itself, before anybody else hears of a grant.
        if let (Deadline::Lease { .. }, true) = (deadline, self.rules.options.lasts())
            && let Some(EventKind::LeaseExpired { client, .. }) =
                self.parts.events.first().map(|it| it.kind)
        {
            let after = self.parts.events.split_off(1);
            self.notice(client, lock);
            self.parts.events.extend(after);
        }
    }

    /// Notes when leases began, and how much of them jobs have used.
    pub(super) fn keep_time(&mut self, event: &Event) -> Option<()> {
        let Rules { scenario, options, .. } = self.rules;
        match event.kind {
            EventKind::Granted { client, lock, .. } | EventKind::Renewed { client, lock, .. } => {
                let service = self.parts.service.as_mut()?;
                if scenario.has_clock_tokens() {
                    service.leased_at.insert(lock, service.time);
                }
                if scenario.steps[event.line? as usize].job().is_none() {
                    self.actor(client)?.worked.remove(&lock);
                }
            }
            EventKind::LockFault { lock, .. } => {
                self.parts.service.as_mut()?.leased_at.remove(&lock);
            }
            EventKind::JobStarted { client, .. } if options.lasts() => {
                let job = scenario.steps[event.line? as usize].job()?;
                for lock in scenario.locks() {
                    let used = self.actor(client)?.worked.entry(lock).or_default();
                    *used = scenario.lease_used_after(job, lock, *used);
                }
            }
            _ => {}
        }
        Some(())
    }
}

fn is_away(actor: &Actor, lock: LockId) -> bool {
    !actor.client.machine.runs() || actor.client.is_cut_off(Peer::Lock(lock))
}

/// Whether a holder has something to do that, with short pauses, it does before its lease ends.
fn is_busy(Rules { scenario, .. }: Rules, actor: &Actor, service: &Service, lock: LockId) -> bool {
    let sends =
        actor.pending.iter().any(|it| matches!(it, Task::Arrive { .. } | Task::Apply { .. }));
    let is_blocked = actor.wants(scenario).is_some_and(|it| service.part.leases.is_taken(it));
    !actor.overruns(scenario, lock)
        && (sends || !(actor.is_over(scenario) || is_away(actor, lock) || is_blocked))
}
