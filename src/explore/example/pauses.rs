//! The pauses that make a client as slow as a schedule needs it to be.
//!
//! A timeline's client could simply have its next line later. But a reader would ask what it was waiting for, and a
//! watchdog would go on renewing. So a client gets a `pause` wherever it loses something by waiting.

use super::{path::TransitionId, schedule::Schedule};
use crate::{
    explore::{
        model::{Actor, Kind},
        scenario::{Scenario, Step},
        timed::{Timer, Transition},
    },
    ids::{ClientId, LockId},
    sim::{Change, EventKind, Task},
    time::Ms,
};

/// How freely an example uses pauses.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Pausing {
    WhereNeeded,
    /// A client is paused whenever it does nothing. It then can't notice that its lease is over, which some paths need.
    WheneverIdle,
}

/// A stretch of a path in which a client could be paused: it lies between two transitions that need the client running.
#[derive(Clone, Copy)]
pub(super) struct Idle {
    pub(super) after: TransitionId,
    /// The client's next transition, or else the end of the path.
    pub(super) until: TransitionId,
}

/// A client's pause within an idle stretch.
pub(super) struct Pause {
    pub(super) idle: Idle,
    pub(super) start: Ms,
    pub(super) length: Ms,
}

impl Pause {
    pub(super) fn end(&self) -> Ms {
        self.start.plus(self.length)
    }
}

/// The pauses of one client, in order.
pub(super) fn pauses(schedule: &Schedule, client: ClientId, pausing: Pausing) -> Vec<Pause> {
    let path = schedule.path;

    // Each idle stretch gets a pause, most of them of no length, so that a job can make any of them longer.
    let mut pauses = Vec::new();
    for after in path.ids().filter(|id| needs_running(&path[*id], client)) {
        if path.actor_after(after, client).client.machine.runs() {
            let until = path.find_from(after.next(), |later| needs_running(later, client));
            pauses.push(pause_in(schedule, client, Idle { after, until }, pausing));
        }
    }

    for start in path.ids() {
        for event in &path[start].events {
            // The model runs every step at time 0, so the time at which a job ends is its length.
            if let EventKind::JobStarted { client: worker, until: length, .. } = event.kind
                && worker == client
            {
                let step = event.line.unwrap_or_default() as usize;
                stretch_job(schedule, client, &StartedJob { start, step, length }, &mut pauses);
            }
        }
    }

    pauses.retain(|pause| pause.length > Ms::ZERO);
    pauses
}

/// Whether a client can't be paused during this transition, because it acts, gets an answer or learns about its lease.
fn needs_running(transition: &Transition, client: ClientId) -> bool {
    // A client doesn't wait for a duplicate or a forwarded write, and loses its place in a queue by doing nothing.
    let is_awaited = match transition.task {
        Some(Task::Arrive { request, .. } | Task::Apply { request, .. }) => {
            !request.copy && !request.forwarded
        }
        Some(Task::Ask(request)) => !request.copy,
        _ => !matches!(transition.made.kind, Kind::Lapse(_)),
    };
    let acts = is_awaited && transition.made.actor == Some(client.index());

    let mut changes = transition.events.iter().flat_map(|event| &event.changes);
    let learns = changes
        .any(|change| matches!(*change, Change::Belief { client: own, .. } if own == client));
    acts || learns
}

/// The pause that explains why a client loses its lease, or its place in a queue, while it's idle. If there's nothing to
/// explain, the pause has no length.
fn pause_in(schedule: &Schedule, client: ClientId, idle: Idle, pausing: Pausing) -> Pause {
    let Schedule { path, times, timing } = schedule;
    let scenario = path.scenario();
    let actor = path.actor_after(idle.after, client);
    let expiry = unexplained_expiry(schedule, client, idle);
    if let Some(wait) = visible_wait(actor, scenario, pausing) {
        return pause_after_wait(schedule, idle, wait, expiry);
    }

    let is_paused_throughout =
        pausing == Pausing::WheneverIdle || loses_place_in_queue(schedule, client, idle);

    // A pause is easier to read if it begins a little after the line before it, provided that this changes nothing.
    let spaced_start = times[idle.after].plus(timing.spacing);
    let has_room = expiry.is_some_and(|expiry| spaced_start < expiry)
        && !has_job_event_within(actor, scenario, timing.spacing);
    let start = if has_room && !is_paused_throughout { spaced_start } else { times[idle.after] };

    // During a job, the pause lasts only until the expiry, and `stretch_job` adds what the job's end requires. Otherwise, it
    // lasts until the client's next transition.
    let ends_job =
        path.get(idle.until).is_some_and(|next| matches!(next.ends, Some(Timer::Job(_))));
    let end = if ends_job {
        expiry.unwrap_or(start)
    } else if is_paused_throughout || expiry.is_some() {
        times[idle.until]
    } else {
        start
    };
    Pause { idle, start, length: end.minus(start) }
}

/// The length of the `wait` that a worker is in, if the example lets it stay awake for that.
fn visible_wait(actor: &Actor, scenario: &Scenario, pausing: Pausing) -> Option<Ms> {
    // A worker that is awake would see its lease end, and then skip a job that it does `while held`.
    let has_job_while_held = !scenario.scripts[actor.index].stops_with.is_empty();
    if !actor.sleeps || (pausing == Pausing::WheneverIdle && has_job_while_held) {
        return None;
    }
    actor.next_step(scenario).and_then(Step::wait)
}

/// A `wait` explains its own length, so a pause is needed only if the lease expires after that.
fn pause_after_wait(schedule: &Schedule, idle: Idle, wait: Ms, expiry: Option<Ms>) -> Pause {
    let start = schedule.times[idle.after].plus(wait);
    let expires_later = expiry.is_some_and(|expiry| start < expiry);
    let length = if expires_later { schedule.times[idle.until].minus(start) } else { Ms::ZERO };
    Pause { idle, start, length }
}

fn loses_place_in_queue(schedule: &Schedule, client: ClientId, idle: Idle) -> bool {
    let mut meanwhile = idle.after.next().up_to(idle.until);
    meanwhile.any(
        |id| matches!(schedule.path[id].ends, Some(Timer::Place(own, _)) if own == client.index()),
    )
}

/// When the client's lease expires during an idle stretch, if only a pause can account for that.
fn unexplained_expiry(schedule: &Schedule, client: ClientId, idle: Idle) -> Option<Ms> {
    let path = schedule.path;
    // With short pauses, a lease expires only if jobs or waits have used it up.
    if path.world.rules.options.leases_outlast_pauses() {
        return None;
    }

    let scenario = path.scenario();
    let actor = path.actor_after(idle.after, client);
    let needs_pause = |kind| match kind {
        EventKind::LeaseExpired { client: holder, lock, .. } if holder == client => {
            could_go_on(actor, scenario) || watches_lease(actor, scenario, lock)
        }
        _ => false,
    };
    let mut meanwhile = idle.after.next().up_to(idle.until);
    let expiry =
        meanwhile.find(|id| !path[*id].expires_by_clock_jump && path[*id].has(needs_pause))?;
    Some(schedule.times[expiry])
}

/// Whether a client has something to do, and nothing keeps it from doing that at once.
fn could_go_on(actor: &Actor, scenario: &Scenario) -> bool {
    let is_between_check_and_write =
        actor.pending.iter().any(|task| matches!(task, Task::GuardedWrite(..)));
    let is_held_up = actor.waits(scenario)
        || actor.wants(scenario).is_some()
        || actor.jobs(scenario).next().is_some();
    let has_next_step = actor.next_op(scenario).is_some();
    is_between_check_and_write || (has_next_step && !is_held_up)
}

/// Whether one of a client's jobs would renew this lease, or stop at its end.
fn watches_lease(actor: &Actor, scenario: &Scenario, lock: LockId) -> bool {
    let stops = actor.jobs(scenario).any(|job| job.while_held && job.lock == Some(lock));
    let renews = actor.pending.iter().any(|task| scenario.keeps_alive(task.line()) == Some(lock));
    stops || renews
}

/// Whether one of a client's jobs could end, or renew its lease, within this time.
fn has_job_event_within(actor: &Actor, scenario: &Scenario, time: Ms) -> bool {
    actor.jobs(scenario).any(|job| {
        job.length.value <= time || job.renewing.is_some_and(|interval| interval.value <= time)
    })
}

struct StartedJob {
    start: TransitionId,
    step: usize,
    length: Ms,
}

/// A job has a fixed length, so it ends later only if its client is paused. Makes the pauses during a job longer until
/// the job ends when the schedule says.
fn stretch_job(schedule: &Schedule, client: ClientId, job: &StartedJob, pauses: &mut [Pause]) {
    let Schedule { path, times, .. } = schedule;
    let is_over = |id: &TransitionId| !path.actor_after(*id, client).client.works_on(job.step);
    let end = job.start.up_to(path.end()).find(is_over).unwrap_or(path.end());

    // A job that is stopped, by a crash for example, must still have work left then.
    let is_stopped = path.get(end).is_some_and(|last| last.ends != Some(Timer::Job(job.step)));
    let job_end = if is_stopped { times[end].plus(Ms(1)) } else { times[end] };

    let is_during_job = |pause: &Pause| job.start <= pause.idle.after && pause.idle.until <= end;
    let mut missing = job_end.minus(times[job.start]).minus(job.length);
    for pause in pauses.iter().filter(|pause| is_during_job(pause)) {
        missing = missing.minus(pause.length);
    }

    for pause in pauses.iter_mut().filter(|pause| is_during_job(pause)) {
        let room = times[pause.idle.until].minus(pause.start).minus(pause.length);
        let added = missing.min(room);
        pause.length = pause.length.plus(added);
        missing = missing.minus(added);
    }
}
