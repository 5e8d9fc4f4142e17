//! Makes a move: lets the simulator run it on the parts that it touches.

use super::{
    clocks,
    moves::{Kind, Mishap, Move},
    notes::Notes,
    parts::{Actor, Pending, Rules, Service, Stores},
};
use crate::{
    explore::{
        marks::{self, when},
        scenario::{Op, Open, Step},
        search::Marks,
    },
    ids::{ClientId, LockId, StoreId},
    lease::{Deadline, Denied},
    program::Reply,
    sim::{Event, EventKind, Recorder, Request, Task, TaskRunner},
    time::Ms,
    timeline::ast::{Action, Ask, Peer},
};
use std::mem::take;

/// The parts that a move touches, and what comes of it.
#[derive(Default)]
pub(crate) struct Touched {
    /// The one whose move it is comes first.
    pub(super) actors: Vec<Actor>,
    pub(super) service: Option<Service>,
    pub(super) stores: Option<Stores>,
    pub(super) marks: Marks,
    pub(crate) events: Vec<Event>,
    /// The locks whose replicas have something new to learn.
    pub(crate) changed: Vec<LockId>,
}

/// A move that is being made. Its methods return `None` if it turns out to be impossible.
pub(super) struct Making<'m, 's> {
    pub(super) rules: Rules<'s>,
    pub(super) runner: &'m mut TaskRunner<'s, Notes>,
    pub(super) parts: Touched,
}

impl Making<'_, '_> {
    /// With `may_fail`, the explorer can still add a fault.
    pub(super) fn make(mut self, next: Move, variant: usize, may_fail: bool) -> Option<Touched> {
        let Rules { scenario, reductions, .. } = self.rules;
        if let Kind::Pass(lock, deadline) = next.kind {
            self.pass(lock, deadline)?;
        }
        let lengths = self.parts.service.as_ref().map(Service::history_lengths);
        let shown = self.pick(next, variant)?;
        let client = next.actor.and_then(|actor| scenario.client(actor));
        let mut is_copy = false;
        match next.kind {
            Kind::Step if next.loses_answer => self.step_unanswered(client?)?,
            Kind::Step => self.step(client)?,
            Kind::Pending(place, mishap) => {
                is_copy = matches!(self.parts.actors[0].pending[place], Task::Ask(it) if it.copy);
                self.happen(place, mishap)?;
            }
            Kind::Hear => {
                let (_, answer) = self.parts.actors[0].unheard.remove(0);
                self.run(answer);
            }
            Kind::Notice(lock) => self.notice_early(client?, lock)?,
            Kind::Lapse(lock) => self.lapse(client?, lock)?,
            Kind::Pass(lock, deadline) => self.expire(lock, deadline),
            Kind::Fault(step) if client.is_some() => self.crash(step),
            Kind::Fault(step) => self.run(Task::Line(step)),
        }
        if reductions.at_once && !may_fail && self.only_waits() {
            self.happen(0, None)?;
        }
        let events = take(&mut self.parts.events);
        for event in &events {
            self.parts.marks |= marks::of_event(event);
            if !is_copy {
                self.hear(event)?;
            }
            self.keep_time(event);
        }
        if next.loses_answer {
            self.parts.actors[0].reply = Some(Reply::Unanswered);
        }
        if let (Some(service), Some(lengths)) = (&mut self.parts.service, lengths) {
            self.parts.changed = service.replicate(&lengths, &events, self.rules);
            service.shown.extend(shown);
        }
        self.parts.actors.iter_mut().for_each(|actor| actor.settle(self.rules));
        Some(Touched { events, ..self.parts })
    }

    /// Prepares a variant. Returns what the client's clock shows, if that makes a token.
    fn pick(&mut self, next: Move, variant: usize) -> Option<Option<Ms>> {
        let scenario = self.rules.scenario;
        let Some(step) = next.step.map(|it| &scenario.steps[it]) else { return Some(None) };
        if let Some((lock, _)) = step.failover() {
            self.parts
                .service
                .as_mut()?
                .pick_replica(lock, (!next.is_fault()).then_some(variant))?;
        } else if next.has_variants {
            let (service, clock) =
                (self.parts.service.as_mut()?, self.parts.actors[0].client.machine.clock);
            service.time = *clocks::times(scenario, service, clock, step).get(variant)?;
            self.runner.set_time(service.time);
            return Some(Some(clock.shows(service.time)));
        }
        Some(None)
    }

    fn actor(&mut self, client: ClientId) -> Option<&mut Actor> {
        self.parts.actors.iter_mut().find(|it| it.index == client.index())
    }

    fn swap_parts(&mut self) {
        for actor in &mut self.parts.actors {
            if let Some(client) = self.rules.scenario.client(actor.index) {
                self.runner.swap_client(client, &mut actor.client);
            }
        }
        self.parts.service.iter_mut().for_each(|it| self.runner.swap_lock(&mut it.part));
        self.parts.stores.iter_mut().for_each(|it| self.runner.swap_stores(&mut it.part));
    }

    /// Lets the simulator run a task, and hands out what is left for later.
    fn run(&mut self, task: Pending) {
        let scenario = self.rules.scenario;
        let narrow = |number| u32::try_from(number).unwrap_or_default();
        let actors = &self.parts.actors;
        let writes = actors
            .first()
            .map_or(0, |it| it.writes * narrow(scenario.scripts.len()) + narrow(it.index));
        let asks = actors.iter().map(|it| it.asks).max().unwrap_or_default();
        // A watchdog takes no new number, so that renewing twice is the same as renewing once.
        let asks = asks.saturating_sub(matches!(task, Task::RenewForJob(_)).into());
        let counters = self.runner.counters();
        (*counters.0, *counters.1) = (writes, asks);
        let mut later = Vec::new();
        self.swap_parts();
        self.runner.run(task, &mut later);
        self.swap_parts();
        self.parts.events.append(&mut self.runner.recorder().0);
        let counters = self.runner.counters();
        for (place, actor) in self.parts.actors.iter_mut().enumerate() {
            actor.writes += if place == 0 { *counters.0 - writes } else { 0 };
            actor.asks = actor.asks.max(*counters.1);
        }
        let own_step = task.line();
        for task in later {
            if let Some(actor) = task.listener().and_then(|it| self.actor(it)) {
                let step =
                    if let Task::Hear { request, .. } = task { request.line } else { own_step };
                actor.unheard.push((step, task));
                continue;
            }
            if let (Some(_), Some(stores)) =
                (line_at_store(self.rules, &task), &mut self.parts.stores)
            {
                stores.in_line.push(task);
            }
            let step = &scenario.steps[task.line()];
            match (task, step.statement.subject().and_then(|it| self.actor(it))) {
                (Task::ImpliedWrites(_), Some(actor)) => actor.implied.extend(&step.implied),
                (_, actor) => actor.into_iter().for_each(|it| it.pending.push(task)),
            }
        }
    }

    fn step(&mut self, client: Option<ClientId>) -> Option<()> {
        let (scenario, actor) = (self.rules.scenario, &mut self.parts.actors[0]);
        let op = actor.next_op(scenario)?;
        match actor.implied.is_empty() {
            true => actor.at += 1,
            false => drop(actor.implied.remove(0)),
        }
        match op {
            Op::Do(step) if self.is_turned_away(client, &scenario.steps[step]) => {
                self.parts.actors[0].reply = Some(Reply::Denied);
            }
            Op::Do(step) => self.run(Task::Line(step)),
            Op::Restart => self.run(Task::Resume(client?)),
            Op::Check(lock) => {
                let actor = &mut self.parts.actors[0];
                let grant = actor.client.machine.belief(lock).map(|it| it.grant);
                let valid =
                    self.parts.service.as_ref()?.part.leases.check_grant(Ms::ZERO, lock, grant);
                actor.reply = Some(if valid.is_ok() { Reply::Granted } else { Reply::Denied });
            }
            Op::Unless(..) | Op::Jump(_) => return None,
        }
        Some(())
    }

    /// The request has its effect, and the worker learns nothing.
    fn step_unanswered(&mut self, client: ClientId) -> Option<()> {
        let (scenario, actor) = (self.rules.scenario, &mut self.parts.actors[0]);
        let Op::Do(index) = actor.next_op(scenario)? else { return self.step(Some(client)) };
        let step = &scenario.steps[index];
        // A worker that insists on the lock asks again.
        actor.at += usize::from(!step.insists);
        match *step.action()? {
            Action::Ask(_) if self.is_turned_away(Some(client), step) => {}
            Action::Ask(_) => self.run(Task::Line(step.unanswered.unwrap_or(index))),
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

    /// Adds an event that the simulator has no part in.
    fn record(&mut self, step: usize, kind: EventKind) {
        let notes = self.runner.recorder();
        notes.record(Ms::ZERO, Some(step), None, kind, &[], Vec::new());
        self.parts.events.append(&mut notes.0);
    }

    /// Whether a `try acquire` is denied without the simulator, which would queue the worker or skip its jobs.
    fn is_turned_away(&self, client: Option<ClientId>, step: &Step) -> bool {
        let tried = step.acquires().filter(|_| self.rules.scenario.is_program && !step.insists);
        let (Some(lock), Some(service)) = (tried, &self.parts.service) else { return false };
        let leases = &service.part.leases;
        let scenario = self.rules.scenario;
        let mut steps = scenario.steps_of(&scenario.scripts[self.parts.actors[0].index].code);
        (leases.settings(lock).is_some_and(|it| it.queue.is_some())
            || steps.any(|it| it.job().is_some()))
            && !leases.deadlines(lock).is_empty()
            && leases.holder(Ms::ZERO, lock).map(|it| it.holder) != client
    }

    fn happen(&mut self, place: usize, mishap: Option<Mishap>) -> Option<()> {
        let pending = &mut self.parts.actors[0].pending;
        let mut task = pending.remove(place);
        if let Some(line) = line_at_store(self.rules, &task) {
            let in_line = &mut self.parts.stores.as_mut()?.in_line;
            let first =
                in_line.iter().position(|it| line_at_store(self.rules, it) == Some(line))?;
            (in_line.remove(first) == task).then_some(())?;
        }
        if let (Task::Arrive { request, sent, line }, Some(mishap)) = (&mut task, mishap) {
            match mishap {
                Mishap::ReplyLost => request.reply_lost = true,
                Mishap::Twice => {
                    let request = Request { copy: true, ..*request };
                    pending.insert(place, Task::Arrive { request, sent: *sent, line: *line });
                }
                Mishap::Lost => {
                    self.record(*line, EventKind::WriteLost { request: *request });
                    return Some(());
                }
            }
        }
        self.run(task);
        Some(())
    }

    /// Whether the client has just sent a write, and nothing can happen to it before the answer.
    fn only_waits(&self) -> bool {
        let (scenario, Some(actor)) = (self.rules.scenario, self.parts.actors.first()) else {
            return false;
        };
        let script = &scenario.scripts[actor.index];
        matches!(self.parts.events.last(), Some(Event { kind: EventKind::WriteSent { .. }, .. }))
            && matches!(actor.pending[..], [Task::Arrive { .. }])
            && actor.queued.is_empty()
            && actor.unheard.is_empty()
            && !script.has_faults
            && actor.waits(scenario)
    }

    /// The client crashes for good. It misses the writes of tasks that it would have sent if all had gone well.
    fn crash(&mut self, crash: usize) {
        let scenario = self.rules.scenario;
        self.run(Task::Line(crash));
        let actor = &mut self.parts.actors[0];
        let mut steps = take(&mut actor.implied);
        if actor
            .pending
            .iter()
            .any(|it| matches!(it, Task::Arrive { request, .. } if !request.copy))
        {
            actor.reply = Some(Reply::Accepted);
        }
        actor.branch(scenario);
        while let Some(op) = actor.next_op(scenario) {
            let step = if let Op::Do(step) = op { Some(step) } else { None };
            let is_ask = step.is_none_or(|it| scenario.steps[it].ask().is_some());
            actor.reply = Some(if is_ask { Reply::Granted } else { Reply::Accepted });
            actor.at += 1;
            actor.branch(scenario);
            steps.extend(step);
        }
        steps.retain(|step| scenario.steps[*step].write().is_some_and(|it| it.task.is_some()));
        steps.into_iter().for_each(|step| self.run(Task::Line(step)));
    }

    fn notice(&mut self, client: ClientId, lock: LockId) {
        self.actor(client).into_iter().for_each(|it| it.client.machine.pass(lock));
        self.run(Task::Notice(client, lock));
    }

    /// Before the lease has ended, only a client whose clock is ahead of it, or whose answers are slow, can notice.
    fn notice_early(&mut self, client: ClientId, lock: LockId) -> Option<()> {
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

    fn lapse(&mut self, client: ClientId, lock: LockId) -> Option<()> {
        let is_silent = !self.rules.options.short_pauses || is_away(&self.parts.actors[0], lock);
        is_silent.then(|| self.run(Task::LapsePlace { client, lock, since: Ms::ZERO }))
    }

    fn pass(&mut self, lock: LockId, deadline: Deadline) -> Option<()> {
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

    fn expire(&mut self, lock: LockId, deadline: Deadline) {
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

    /// The client learns the answer to a step from this event, if it has one.
    fn hear(&mut self, event: &Event) -> Option<()> {
        let scenario = self.rules.scenario;
        let Some(index) = event.line.map(|it| it as usize) else { return Some(()) };
        let step = &scenario.steps[index];
        let client = step.statement.subject().filter(|_| step.job().is_none());
        let Some(actor) = client.and_then(|it| self.actor(it)) else { return Some(()) };
        match event.kind {
            EventKind::Queued { .. } => actor.queued.push(index),
            // The client would wait for ever.
            EventKind::Denied { reason: Denied::NoTokenLeft, .. } if step.insists => {
                actor.at = scenario.scripts[actor.index].code.len();
            }
            EventKind::Denied { .. } if step.insists => return None,
            _ => {}
        }
        let Some(reply) = Reply::of(event.kind) else { return Some(()) };
        actor.reply = Some(reply);
        if matches!(step.action(), Some(Action::Read { .. })) {
            actor.value =
                if let EventKind::ReadServed { value, .. } = event.kind { value } else { None };
        }
        let is_other = match step.open {
            Some(Open::Read(value)) => reply == Reply::Accepted && actor.value != value,
            Some(Open::Denied) => matches!(reply, Reply::Granted | Reply::Accepted),
            None => false,
        };
        self.parts.marks |= when(is_other, marks::OPEN);
        Some(())
    }

    /// Notes the little that the model knows of time: when leases began, and how much of them jobs have used.
    fn keep_time(&mut self, event: &Event) -> Option<()> {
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

/// The line in which this write waits at its store, if it has to take its turn: the store, and whether it was checked.
fn line_at_store(rules: Rules, task: &Pending) -> Option<(StoreId, bool)> {
    match task {
        Task::Apply { request, .. } => Some((request.store, true)),
        Task::Arrive { request, .. } if request.forwarded => {
            let mut gateways = rules.scenario.timeline.stores.iter().filter_map(|it| it.forwards);
            gateways
                .any(|it| it.in_order && it.to == request.store)
                .then_some((request.store, false))
        }
        _ => None,
    }
}

fn is_away(actor: &Actor, lock: LockId) -> bool {
    !actor.client.machine.runs() || actor.client.is_cut_off(Peer::Lock(lock))
}

/// Whether a holder has something to do that, with short pauses, it does before its lease ends.
fn is_busy(Rules { scenario, .. }: Rules, actor: &Actor, service: &Service, lock: LockId) -> bool {
    let sends =
        actor.pending.iter().any(|it| matches!(it, Task::Arrive { .. } | Task::Apply { .. }));
    let is_blocked =
        actor.wants(scenario).is_some_and(|it| !service.part.leases.deadlines(it).is_empty());
    !actor.overruns(scenario, lock)
        && (sends || !(actor.is_over(scenario) || is_away(actor, lock) || is_blocked))
}
