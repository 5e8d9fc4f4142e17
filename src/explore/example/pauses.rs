//! The pauses that make a client as slow as an order needs it to be.

use super::times::Order;
use crate::{
    explore::{model::Kind, scenario::Step, timers::Timer, transition::Transition},
    sim::{Change, EventKind, Task},
    time::Ms,
};

/// The time between two moves of a client, which may have a pause.
pub(super) struct Wait {
    /// The move before it.
    pub(super) after: usize,
    /// The move behind it, or else the number of moves.
    pub(super) until: usize,
    pub(super) from: Ms,
    pub(super) paused: Ms,
}

/// Whether this client has to run for this move.
fn needs(transition: &Transition, client: usize) -> bool {
    let hears =
        |it: &Change| matches!(it, Change::Belief { client: who, .. } if who.index() == client);
    let is_own = match transition.task {
        Some(Task::Arrive { request, .. } | Task::Apply { request, .. }) => {
            !request.copy && !request.forwarded
        }
        Some(Task::Ask(request)) => !request.copy,
        _ => !matches!(transition.made.kind, Kind::Lapse(_)),
    };
    is_own && transition.made.actor == Some(client)
        || transition.events.iter().any(|it| it.changes.iter().any(hears))
}

impl Order<'_> {
    /// `times` has one more entry than there are moves: the end. With `always`, the client is paused whenever it does
    /// nothing, so it never looks at its clock.
    pub(super) fn pauses(&self, client: usize, times: &[Ms], unit: Ms, always: bool) -> Vec<Wait> {
        let own: Vec<_> = (0..self.transitions.len())
            .filter(|it| needs(&self.transitions[*it], client))
            .collect();
        let ends = own.iter().skip(1).copied().chain([self.transitions.len()]);
        let mut waits: Vec<Wait> = Vec::new();
        for (after, until) in own.iter().copied().zip(ends) {
            if self.world.actor(&self.transitions[after].after, client).client.machine.runs() {
                waits.push(self.wait(client, (after, until), times, unit, always));
            }
        }
        for (start, transition) in self.transitions.iter().enumerate() {
            for event in &transition.events {
                if let EventKind::JobStarted { client: who, until: length, .. } = event.kind
                    && who.index() == client
                {
                    self.stretch(
                        client,
                        (start, event.line.unwrap_or_default() as usize, length),
                        times,
                        &mut waits,
                    );
                }
            }
        }
        waits.retain(|it| it.paused > Ms::ZERO);
        waits
    }

    /// A client is paused if it loses its lease or its place in a queue before its next step.
    fn wait(
        &self,
        client: usize,
        (after, until): (usize, usize),
        times: &[Ms],
        unit: Ms,
        always: bool,
    ) -> Wait {
        let (scenario, actor) =
            (self.world.rules.scenario, self.world.actor(&self.transitions[after].after, client));
        let jobs = actor.pending.iter().filter_map(|it| scenario.steps[it.line()].job());
        let watches = |lock| {
            jobs.clone().any(|job| job.while_held && job.lock == Some(lock))
                || actor.pending.iter().any(|task| scenario.keeps_alive(task.line()) == Some(lock))
        };
        let could_go_on = !actor.waits(scenario)
            && actor.next_op(scenario).is_some()
            && actor.wants(scenario).is_none()
            && jobs.clone().next().is_none()
            || actor.pending.iter().any(|it| matches!(it, Task::GuardedWrite(..)));
        let meanwhile = &self.transitions[after + 1..until];
        let lapses = meanwhile
            .iter()
            .any(|it| matches!(it.ends, Some(Timer::Place(who, _)) if who == client));
        let needs_pause = |kind| {
            matches!(kind, EventKind::LeaseExpired { client: holder, lock, .. }
                if holder.index() == client && (could_go_on || watches(lock)))
        };
        let expiry = meanwhile
            .iter()
            .position(|transition| !transition.by_clock && transition.has(needs_pause));
        let expiry = expiry.map(|place| times[after + 1 + place]);
        let expiry = expiry.filter(|_| !self.world.rules.options.lasts());
        // A worker that only waits would see its lease end, and skip a job that it does `while held`.
        let must_not_notice = always && !scenario.scripts[client].stops_with.is_empty();
        if actor.sleeps
            && !must_not_notice
            && let Some(length) = actor.next_step(scenario).and_then(Step::wait)
        {
            let from = times[after].plus(length);
            let to = if expiry.is_some_and(|expiry| from < expiry) { times[until] } else { from };
            return Wait { after, until, from, paused: to.minus(from) };
        }
        let later = times[after].plus(unit);
        let is_in_time = expiry.is_some_and(|it| later < it)
            && jobs
                .clone()
                .all(|it| unit < it.renewing.unwrap_or(it.length).value.min(it.length.value));
        let from = if is_in_time && !lapses && !always { later } else { times[after] };
        let ends_job =
            self.transitions.get(until).is_some_and(|it| matches!(it.ends, Some(Timer::Job(_))));
        let to = match expiry {
            Some(expiry) if ends_job => expiry,
            _ if !ends_job && (always || lapses || expiry.is_some()) => times[until],
            _ => from,
        };
        Wait { after, until, from, paused: to.minus(from) }
    }

    /// Adds pauses until a job takes as long as it does in the order.
    fn stretch(
        &self,
        client: usize,
        (start, step, length): (usize, usize, Ms),
        times: &[Ms],
        waits: &mut [Wait],
    ) {
        let is_over = |it: &usize| {
            !self.world.actor(&self.transitions[*it].after, client).client.works_on(step)
        };
        let end = (start..self.transitions.len()).find(is_over).unwrap_or(self.transitions.len());
        let is_stopped =
            self.transitions.get(end).is_some_and(|it| it.ends != Some(Timer::Job(step)));
        let during = |it: &Wait| start <= it.after && it.until <= end;
        let taken =
            waits.iter().filter(|it| during(it)).fold(length, |sum, it| sum.plus(it.paused));
        let mut missing = times[end].plus(Ms(is_stopped.into())).minus(times[start]).minus(taken);
        for wait in waits.iter_mut().filter(|it| during(it)) {
            let more = missing.min(times[wait.until].minus(wait.from).minus(wait.paused));
            (wait.paused, missing) = (wait.paused.plus(more), missing.minus(more));
        }
    }
}
