//! The moves in which a deadline passes, and the little that the model knows of time.

use super::{
    making::Making,
    parts::{Actor, Rules, Service},
};
use crate::{
    explore::scenario::{Scenario, Step},
    ids::{ClientId, LockId},
    lease::Deadline,
    sim::{Event, EventKind, Task},
    time::Ms,
    timeline::ast::{Ask, ClientFault, Peer},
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

    /// Lets a deadline pass. Returns whether a lease's holder sees by its own clock that the lease is over.
    pub(super) fn pass(&mut self, lock: LockId, deadline: Deadline) -> Option<bool> {
        let (rules, service) = (self.rules, self.parts.service.as_mut()?);
        let mut is_noticed = false;
        if let Deadline::Lease { grant, .. } = deadline {
            let leases = &service.part.leases;
            let (_, length) = leases.deadlines(lock).into_iter().find(|it| it.0 == deadline)?;
            let holder =
                leases.check_grant(Ms::ZERO, lock, Some(grant)).ok().map(|it| it.holder.index());
            let holder = self.parts.actors.iter().find(|actor| Some(actor.index) == holder);

            if rules.options.leases_outlast_pauses() {
                let lease = RunningLease { scenario: rules.scenario, lock, length };
                if holder.is_some_and(|holder| lease.is_kept_by(holder, service)) {
                    return None;
                }
                is_noticed = !holder.is_some_and(|holder| lease.is_overestimated_by(holder));
            }
            service.outlive(lock, grant, length, rules);
            let ended = service.leased_at.remove(&lock).map(|since| since.plus(length));
            service.time = service.time.max(ended.unwrap_or_default());
        }
        service.part.leases.pass(lock, deadline);
        Some(is_noticed)
    }

    pub(super) fn expire(&mut self, lock: LockId, deadline: Deadline, is_noticed: bool) {
        self.run(if deadline == Deadline::Delay {
            Task::NextInLine(lock)
        } else {
            Task::ExpireLease(lock)
        });
        // A holder that isn't paused notices by itself, before anybody else hears of a grant.
        if is_noticed
            && let Some(EventKind::LeaseExpired { client, .. }) =
                self.parts.events.first().map(|it| it.kind)
        {
            let after = self.parts.events.split_off(1);
            self.notice(client, lock);
            self.parts.events.extend(after);
        }
    }

    /// Counts a lease as used up once its holder is cut off, so that it can still expire after the `heal`.
    ///
    /// Other clients would see the same if it expired during the partition, which the search tries anyway. So this is needed
    /// only for a holder that sets its clock back, and then misses the expiry.
    pub(super) fn use_up_unreachable_leases(&mut self) {
        let Rules { scenario, options, .. } = self.rules;
        let actor = &mut self.parts.actors[0];
        let script = &scenario.scripts[actor.index];
        if !script.has_faults || !options.leases_outlast_pauses() {
            return;
        }
        let sets_clock_back =
            |step: &Step| matches!(step.client_fault(), Some(ClientFault::Clock { by_ms: ..0 }));
        if !scenario.steps_of(&script.code).any(sets_clock_back) {
            return;
        }
        for lock in scenario.locks().filter(|lock| actor.client.is_cut_off(Peer::Lock(*lock))) {
            actor.worked.insert(lock, scenario.lease(lock));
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
            EventKind::JobStarted { client, .. } if options.leases_outlast_pauses() => {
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

/// A lease under the assumption of short pauses.
struct RunningLease<'s> {
    scenario: &'s Scenario,
    lock: LockId,
    /// In true time, from its grant or its last renewal. The lock's clock may have changed that.
    length: Ms,
}

impl RunningLease<'_> {
    /// Whether the holder has something to do that it does before the lease ends.
    fn is_kept_by(&self, holder: &Actor, service: &Service) -> bool {
        let Self { scenario, lock, .. } = *self;
        if holder.overruns(scenario, lock) || self.is_cut_too_short_for(holder) {
            return false;
        }
        let sends = holder
            .pending
            .iter()
            .any(|task| matches!(task, Task::Arrive { .. } | Task::Apply { .. }));
        let is_blocked =
            holder.wants(scenario).is_some_and(|other| service.part.leases.is_taken(other));
        sends || !(holder.is_over(scenario) || is_away(holder, lock) || is_blocked)
    }

    /// Whether a jump of the lock's clock has left less of the lease than the holder's jobs, waits and delays may use.
    fn is_cut_too_short_for(&self, holder: &Actor) -> bool {
        let Self { scenario, lock, length } = *self;
        if length >= scenario.lease(lock) || !scenario.has_own_clocks() {
            return false;
        }
        let steps = || scenario.steps_of(&scenario.scripts[holder.index].code);
        let mut used = holder.worked.get(&lock).copied().unwrap_or_default();

        // `worked` is what a watchdog leaves at the end of its job. Before the first renewal, much more can be used: the
        // interval, and whatever the holder did earlier.
        for job in holder.jobs(scenario) {
            let Some(interval) = job.renewing else { continue };
            let all = steps().filter_map(Step::length).fold(Ms::ZERO, Ms::plus);
            used = used.max(all.minus(job.length.value).plus(interval.value.min(job.length.value)));
        }

        // A delay that is short beside the whole lease may be too long for what is left of it.
        let delays = steps().map(|step| step.written_delay(&scenario.timeline));
        delays.fold(used, Ms::plus) >= length
    }

    /// Whether the holder counts on the lease for longer than it lasts, because its clock is slower than the lock's.
    fn is_overestimated_by(&self, holder: &Actor) -> bool {
        let belief = holder.client.machine.belief(self.lock);
        belief.is_some_and(|belief| belief.until > self.length) && self.scenario.has_own_clocks()
    }
}
