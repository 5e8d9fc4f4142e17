//! Makes a move: lets the simulator run it on the parts that it touches.

use super::{
    clocks,
    moves::{Kind, Move, line_at_store},
    notes::Notes,
    parts::{Actor, Pending, Rules, Service, Stores},
    property::{ModelProperty, PropertySet},
};
use crate::{
    explore::scenario::Open,
    ids::{ClientId, LockId},
    lease::Denied,
    program::Reply,
    sim::{Event, EventKind, Recorder, Task, TaskRunner},
    time::Ms,
};
use std::mem::take;

/// The parts that a move touches, and what comes of it.
#[derive(Default)]
pub(crate) struct Touched {
    /// The one whose move it is comes first.
    pub(super) actors: Vec<Actor>,
    pub(super) service: Option<Service>,
    pub(super) stores: Option<Stores>,
    pub(super) violated: PropertySet,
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
        let mut is_noticed = false;
        if let Kind::Pass(lock, deadline) = next.kind {
            is_noticed = self.pass(lock, deadline)?;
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
            Kind::Pass(lock, deadline) => self.expire(lock, deadline, is_noticed),
            Kind::Fault(step) if client.is_some() => self.crash(step),
            Kind::Fault(step) => self.run(Task::Line(step)),
        }
        if reductions.at_once && !may_fail && self.only_waits() {
            self.happen(0, None)?;
        }
        let events = take(&mut self.parts.events);
        for event in &events {
            self.parts.violated |= PropertySet::violated_by_event(event);
            if !is_copy {
                self.hear(event)?;
            }
            self.keep_time(event);
        }
        if next.loses_answer {
            self.parts.actors[0].worker.reply = Some(Reply::Unanswered);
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

    pub(super) fn actor(&mut self, client: ClientId) -> Option<&mut Actor> {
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
    pub(super) fn run(&mut self, task: Pending) {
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

    /// Adds an event that the simulator has no part in.
    pub(super) fn record(&mut self, step: usize, kind: EventKind) {
        let notes = self.runner.recorder();
        notes.record(Ms::ZERO, Some(step), None, kind, &[], Vec::new());
        self.parts.events.append(&mut notes.0);
    }

    /// The client learns the answer to a step from this event, if it has one.
    fn hear(&mut self, event: &Event) -> Option<()> {
        let scenario = self.rules.scenario;
        let Some(index) = event.line.map(|line| line as usize) else { return Some(()) };
        let step = &scenario.steps[index];
        let actor = step.statement.subject().and_then(|client| self.actor(client));
        let Some((actor, action)) = actor.zip(step.action()) else { return Some(()) };
        match event.kind {
            EventKind::Queued { .. } => actor.queued.push(index),
            // The client would wait for ever.
            EventKind::Denied { reason: Denied::NoTokenLeft, .. } if step.insists => {
                actor.worker.at = scenario.scripts[actor.index].code.len();
            }
            EventKind::Denied { .. } if step.insists => return None,
            _ => {}
        }
        let Some(reply) = actor.worker.hear(action, event.kind) else { return Some(()) };
        let is_other = match step.open {
            Some(Open::Read(value)) => reply == Reply::Accepted && actor.worker.value != value,
            Some(Open::Denied) => matches!(reply, Reply::Granted | Reply::Accepted),
            None => false,
        };
        if is_other {
            self.parts.violated |= ModelProperty::Open;
        }
        Some(())
    }
}
