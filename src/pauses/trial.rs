//! One run of the workers: takes their requests, and says who goes on next.
//!
//! A request takes no time, and a worker keeps its turn until it waits. So only a pause lets another worker in between
//! two requests.

use super::{
    decisions::Decisions,
    plan::{Fault, Plan, STEPS_MAX, TURNS_MAX},
    protocol::{Next, Thrown, Ticket},
    repeats::Repeats,
    request::{Call, Reply, Request, RequestId},
    schedule::{Pace, Point, Schedule},
    services::Services,
    step::{Step, StepEvent, Trouble},
};
use crate::{ids::ValueId, time::Ms};
use core::time::Duration;
use std::{collections::VecDeque, sync::Arc};

/// A pause lasts at least this long before another worker starts in it, or before it ends by itself.
const PAUSE_MIN: Limit = Limit { time: Ms(1_000), turns: TURNS_MAX };
/// The same for [`Pace::Late`].
const LATE_PAUSE_MIN: Limit = Limit { time: Ms(60 * 60 * 1_000), turns: 300 };
/// How long a run goes on after its last worker has ended.
const WIND_DOWN: Limit = Limit { time: Ms(60 * 1_000), turns: 50 };
/// A worker that has repeated itself this often in a row is taken to wait for another worker.
const POLLS_MAX: u32 = 1_000;
/// After this long without a new answer, all workers are taken to wait.
const SILENCE_MAX: Ms = Ms(4 * 60 * 60 * 1_000);

/// A time, or a number of requests and timers, whichever comes first. The number keeps a quick heartbeat from taking long.
#[derive(Clone, Copy)]
struct Limit {
    time: Ms,
    turns: u32,
}

/// Why a run was stopped before all of its workers had ended.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Stop {
    /// The run has reached a limit on its time, its requests or its timers.
    Endless,
    /// A worker hasn't let the driver's thread go.
    Blocked,
    InvalidLease {
        worker: usize,
    },
}

#[derive(Clone, Copy, PartialEq, Eq, Default)]
enum Phase {
    #[default]
    NotStarted,
    Running,
    Ended,
    Crashed,
}

#[derive(Default)]
struct Worker {
    phase: Phase,
    /// The requests that haven't arrived, oldest first.
    queue: VecDeque<Sent>,
    /// How many requests it has sent, without repeats.
    counted: u32,
    repeats: Repeats,
    /// It was refused something, paused, or left without a reply, so it may throw.
    has_excuse: bool,
}

struct Sent {
    id: RequestId,
    request: Request,
    /// `None` for a repeat, which no pause and no fault hits.
    point: Option<Point>,
    arrives_at: Ms,
}

struct Pause {
    worker: usize,
    /// Until then, nothing waits for the end of the pause.
    least: Limit,
    /// How many chances to wake the worker have passed.
    chances: u32,
    /// When the next of the worker's leases expires.
    expiry: Option<Ms>,
}

/// One run of the workers.
pub struct Trial {
    plan: Arc<Plan>,
    services: Services,
    workers: Vec<Worker>,
    now: Ms,
    /// The worker whose requests go first.
    turn: usize,
    pause: Option<Pause>,
    /// The reply that the paused worker gets when it wakes.
    held_reply: Option<(RequestId, Reply)>,
    has_woken: bool,
    /// When a worker last started, woke or got a new answer.
    last_news: Ms,
    waits: u32,
    /// Once every worker has ended: when the run does.
    wind_down: Option<Limit>,
    pub(super) decisions: Decisions,
    pub(super) requests: u32,
    pub(super) steps: Vec<Step>,
    pub(super) troubles: Vec<Trouble>,
    pub(super) stop: Option<Stop>,
    /// The first worker that threw without an excuse, and its error.
    pub(super) thrown: Option<(usize, Thrown)>,
    /// The first error that a timer's callback threw, and nobody caught.
    pub(super) uncaught: Option<String>,
    /// The first panic of a spawned task, while no worker had an excuse.
    pub(super) task_panic: Option<String>,
    /// An error that a worker had an excuse for.
    pub(super) excused: Option<String>,
}

impl Trial {
    pub(super) fn new(plan: Arc<Plan>, schedule: Schedule) -> Self {
        Self {
            services: Services::new(plan.store.clone()),
            workers: plan.workers.iter().map(|_| Worker::default()).collect(),
            plan,
            now: Ms::ZERO,
            turn: schedule.start.first,
            pause: None,
            held_reply: None,
            has_woken: false,
            last_news: Ms::ZERO,
            waits: 0,
            wind_down: None,
            decisions: Decisions::new(schedule),
            requests: 0,
            steps: Vec::new(),
            troubles: Vec::new(),
            stop: None,
            thrown: None,
            uncaught: None,
            task_panic: None,
            excused: None,
        }
    }

    /// Takes a worker's request. `now` is the virtual time since the run began.
    pub fn send(&mut self, now: Duration, worker: usize, request: Request) -> Ticket {
        self.set_time(now);
        let id = RequestId(self.requests);
        self.requests += 1;
        let sender = &mut self.workers[worker];
        if sender.phase == Phase::Crashed {
            return Ticket { id, is_hit: false };
        }
        if !request.call.has_valid_lease() {
            self.stop.get_or_insert(Stop::InvalidLease { worker });
        }

        // A paused worker's heartbeats and retries pile up without any answer.
        let is_piled_up =
            sender.queue.iter().filter(|held| held.request.is_like(&request)).nth(1).is_some();
        let mut point = None;
        if !is_piled_up && !sender.repeats.expects(&request) {
            sender.counted += 1;
            point = Some(Point { worker, request: sender.counted, is_after: false });
        }
        let is_heartbeat = matches!(request.call, Call::Renew { .. });
        let arrives_at = self.now.plus(sender.repeats.latency(self.now, &request));
        sender.queue.push_back(Sent { id, request, point, arrives_at });

        // A paused worker sends something new when one of its timeouts has fired.
        if self.is_paused(worker) && point.is_some() && !is_heartbeat {
            self.offer_to_wake();
        }
        let mut hit = self.decisions.schedule.points();
        Ticket { id, is_hit: hit.any(|hit| Some(Point { is_after: false, ..hit }) == point) }
    }

    /// Records that a worker has returned, or has thrown. Returns false if it had crashed, because its result doesn't
    /// count then.
    pub fn end_worker(&mut self, worker: usize, error: Option<Thrown>) -> bool {
        let ended = &mut self.workers[worker];
        if ended.phase == Phase::Crashed {
            return false;
        }
        ended.phase = Phase::Ended;
        match error {
            Some(error) if ended.has_excuse && !error.is_slip => self.excused = Some(error.message),
            Some(error) if self.thrown.is_none() => self.thrown = Some((worker, error)),
            Some(_) | None => {}
        }
        true
    }

    /// Records an error that nobody can catch, as from a timer's callback. It would end a real process.
    pub fn note_uncaught(&mut self, error: String) {
        self.uncaught.get_or_insert(error);
    }

    /// Records the panic of a spawned task. Nothing tells whose task it is, so any worker's excuse counts.
    pub fn note_task_panic(&mut self, error: String) {
        if self.workers.iter().any(|worker| worker.has_excuse) {
            self.excused = Some(error);
        } else {
            self.task_panic.get_or_insert(error);
        }
    }

    /// Says what comes next. Call it only when every worker is blocked.
    pub fn next(&mut self, now: Duration) -> Next {
        self.set_time(now);
        let is_too_long = self.now == Ms::MAX
            || self.steps.len() >= STEPS_MAX
            || self.requests.max(self.waits) >= TURNS_MAX;
        if is_too_long {
            self.stop.get_or_insert(Stop::Endless);
        }
        if self.stop.is_some() {
            return Next::End;
        }

        loop {
            self.notice_expiry();
            if let Some((id, reply)) = self.held_reply.take_if(|_| self.pause.is_none()) {
                return Next::Reply(id, reply);
            }
            if let Some(worker) = self.next_to_serve() {
                if let Some((id, reply)) = self.serve(worker) {
                    return Next::Reply(id, reply);
                }
            } else if let Some(worker) = self.next_to_start() {
                self.workers[worker].phase = Phase::Running;
                self.last_news = self.now;
                return Next::Start(worker);
            } else if self.has_wound_down() {
                return Next::End;
            } else if self.pause.is_some() && self.is_quiet() {
                self.wake();
            } else {
                self.waits += 1;
                return Next::Wait(self.deadline());
            }
        }
    }

    /// Ends a run in which a worker blocks the thread, or never lets it go.
    pub fn give_up(&mut self) {
        self.stop.get_or_insert(Stop::Blocked);
    }

    /// Whether every worker has ended or crashed. Only then does the user's check run.
    #[must_use]
    pub fn is_complete(&self) -> bool {
        self.stop.is_none() && self.is_over()
    }

    /// The rows that have a value, by name.
    pub fn rows(&self) -> impl Iterator<Item = (&str, ValueId)> {
        let store = &self.services.store;
        store.rows().filter_map(|row| Some((row, *store.get(row)?)))
    }

    /// The worker that has crashed.
    #[must_use]
    pub fn crashed(&self) -> Option<usize> {
        self.workers.iter().position(|worker| worker.phase == Phase::Crashed)
    }

    /// The first worker that is still running, and whether it keeps sending requests.
    pub(super) fn unfinished(&self) -> (usize, bool) {
        let running =
            (0..self.workers.len()).find(|index| self.is_busy(*index)).unwrap_or(self.turn);
        let worker = &self.workers[running];
        (running, worker.repeats.in_a_row > 0 || self.steps.len() >= STEPS_MAX)
    }

    fn set_time(&mut self, now: Duration) {
        self.now = Ms::try_from(now).unwrap_or(Ms::MAX).max(self.now);
    }

    fn is_paused(&self, worker: usize) -> bool {
        self.pause.as_ref().is_some_and(|pause| pause.worker == worker)
    }

    /// Whether a worker's code runs, or one of its requests is still to arrive.
    fn is_busy(&self, worker: usize) -> bool {
        let Worker { phase, queue, .. } = &self.workers[worker];
        !self.is_paused(worker) && (*phase == Phase::Running || !queue.is_empty())
    }

    fn is_over(&self) -> bool {
        let is_done = |worker: &Worker| matches!(worker.phase, Phase::Ended | Phase::Crashed);
        self.workers.iter().all(|worker| is_done(worker) && worker.queue.is_empty())
    }

    /// Whether the run ends now. It goes on for a while after the last worker, for the tasks that workers have left behind.
    fn has_wound_down(&mut self) -> bool {
        if !self.is_over() {
            return false;
        }
        let end = self.limit_after(WIND_DOWN);
        let end = *self.wind_down.get_or_insert(end);
        self.has_reached(end)
    }

    fn limit_after(&self, span: Limit) -> Limit {
        Limit { time: self.now.plus(span.time), turns: self.requests + self.waits + span.turns }
    }

    fn has_reached(&self, limit: Limit) -> bool {
        self.now >= limit.time || self.requests + self.waits >= limit.turns
    }

    /// The workers' indexes, beginning with this one.
    fn workers_from(&self, first: usize) -> impl Iterator<Item = usize> + use<> {
        let count = self.workers.len();
        (first..first + count).map(move |index| index % count)
    }

    /// When the oldest request of this worker arrives, unless the worker is paused.
    fn next_arrival(&self, worker: usize) -> Option<Ms> {
        let oldest = self.workers[worker].queue.front().filter(|_| !self.is_paused(worker));
        oldest.map(|sent| sent.arrives_at)
    }

    fn next_to_serve(&self) -> Option<usize> {
        let has_arrived =
            |worker: &usize| self.next_arrival(*worker).is_some_and(|at| at <= self.now);
        self.workers_from(self.turn).find(has_arrived)
    }

    fn next_to_start(&self) -> Option<usize> {
        let start = self.decisions.schedule.start;
        let waiting = self
            .workers_from(start.first)
            .find(|worker| self.workers[*worker].phase == Phase::NotStarted)?;
        // A worker that starts right after the waking meets what the woken one has done, such as a wrong release.
        (start.pace == Pace::Together || self.has_woken || self.is_quiet()).then_some(waiting)
    }

    /// When the next lease expires that nobody is going to renew or release.
    fn next_expiry(&self) -> Option<Ms> {
        let paused = self.pause.as_ref().map(|pause| pause.worker);
        let stopped = [paused, self.crashed()].into_iter().flatten();
        let expiry = |worker: usize| {
            self.services.next_expiry(self.now, |holder| holder == self.plan.workers[worker])
        };
        stopped.filter_map(expiry).min()
    }

    /// Whether nothing else can happen until a worker starts or wakes.
    fn is_quiet(&self) -> bool {
        let is_pause_new = self.pause.as_ref().is_some_and(|pause| !self.has_reached(pause.least));
        if is_pause_new || self.next_expiry().is_some() {
            return false;
        }
        let is_waiting = |worker: usize| {
            !self.is_busy(worker) || self.workers[worker].repeats.in_a_row >= POLLS_MAX
        };
        (0..self.workers.len()).all(is_waiting) || self.now >= self.last_news.plus(SILENCE_MAX)
    }

    /// The next time at which something changes without a timer of the workers.
    fn deadline(&self) -> Ms {
        let arrivals = (0..self.workers.len()).filter_map(|worker| self.next_arrival(worker));
        let times = arrivals
            .chain(self.next_expiry())
            .chain(self.pause.as_ref().map(|pause| pause.least.time))
            .chain(self.wind_down.map(|end| end.time))
            .chain([self.last_news.plus(SILENCE_MAX)]);
        times.filter(|time| *time > self.now).min().unwrap_or(Ms::MAX)
    }

    /// Lets a worker's oldest request arrive. Returns the reply, unless the worker is paused or crashes at this request.
    fn serve(&mut self, worker: usize) -> Option<(RequestId, Reply)> {
        self.turn = worker;
        let sent = self.workers[worker].queue.pop_front()?;
        if self.pauses_at(sent.point, &sent) {
            self.workers[worker].queue.push_front(sent);
            return None;
        }
        if self.crashes_at(sent.point, &sent) {
            return None;
        }

        let mut reply = self.services.answer(self.now, &self.plan.workers[worker], &sent.request);
        if reply.has_written() && self.has_fault(Fault::LostReply, sent.point, &sent) {
            reply = Reply::Lost;
        }
        self.record(worker, &sent.request, &reply);

        // A worker acts on a yes. After a no, or after its release, it has nothing to protect.
        let is_release = matches!(sent.request.call, Call::Release { .. } | Call::ReleaseUnchecked);
        let acts_on_reply = !reply.is_refusal() && !is_release;
        let after =
            sent.point.filter(|_| acts_on_reply).map(|point| Point { is_after: true, ..point });
        if self.pauses_at(after, &sent) {
            self.held_reply = Some((sent.id, reply));
            return None;
        }
        (!self.crashes_at(after, &sent)).then_some((sent.id, reply))
    }

    fn record(&mut self, worker: usize, request: &Request, reply: &Reply) {
        let sender = &mut self.workers[worker];
        sender.has_excuse |= reply.is_refusal();
        let is_repeat = sender.repeats.record(self.now, request, reply);

        // The timeline needs a repeat only if it has changed something, as a renewal does.
        let is_question = matches!(request.call, Call::Check { .. } | Call::Read | Call::Recorded);
        let has_changed = !is_question && !reply.is_refusal();
        if has_changed || !is_repeat {
            self.add_step(worker, StepEvent::Answered(request.clone(), reply.clone()));
        }
        if !is_repeat {
            self.last_news = self.now;
            self.offer_to_wake();
        }
    }

    /// Pauses a worker if the schedule says so. A repeat has no point, and so is never hit.
    fn pauses_at(&mut self, point: Option<Point>, sent: &Sent) -> bool {
        let Some(point) = point.filter(|_| !self.has_woken) else { return false };
        if !self.decisions.pauses_at(point, &self.plan) {
            return false;
        }
        self.add_trouble(None, point, sent);
        self.add_step(point.worker, StepEvent::Paused);
        let is_late = self.decisions.schedule.start.pace == Pace::Late;
        let least = self.limit_after(if is_late { LATE_PAUSE_MIN } else { PAUSE_MIN });
        self.pause = Some(Pause { worker: point.worker, least, chances: 0, expiry: None });
        true
    }

    /// Crashes a worker if the schedule says so.
    fn crashes_at(&mut self, point: Option<Point>, sent: &Sent) -> bool {
        let Some(Point { worker, .. }) = point else { return false };
        if !self.has_fault(Fault::Crash, point, sent) {
            return false;
        }
        self.add_step(worker, StepEvent::Crashed);
        self.workers[worker].phase = Phase::Crashed;
        self.workers[worker].queue.clear();
        true
    }

    fn has_fault(&mut self, fault: Fault, point: Option<Point>, sent: &Sent) -> bool {
        let Some(point) = point else { return false };
        let is_hit = self.decisions.has_fault(fault, point, &self.plan);
        if is_hit {
            self.add_trouble(Some(fault), point, sent);
        }
        is_hit
    }

    fn offer_to_wake(&mut self) {
        let Some(pause) = &mut self.pause else { return };
        pause.chances += 1;
        if self.decisions.wakes_at(pause.chances) {
            self.wake();
        }
    }

    /// The paused worker may also wake when one of its leases has just expired, and nobody has taken the lock yet.
    fn notice_expiry(&mut self) {
        let Some(pause) = &mut self.pause else { return };
        let has_expired = pause.expiry.is_some_and(|expiry| expiry <= self.now);
        let name = &self.plan.workers[pause.worker];
        pause.expiry = self.services.next_expiry(self.now, |holder| holder == name);
        if has_expired {
            self.offer_to_wake();
        }
    }

    fn wake(&mut self) {
        let Some(Pause { worker, .. }) = self.pause.take() else { return };
        self.add_step(worker, StepEvent::Woken);
        self.has_woken = true;
        self.wind_down = None;
        self.turn = worker;
        self.last_news = self.now;
    }

    fn add_trouble(&mut self, fault: Option<Fault>, point: Point, sent: &Sent) {
        self.workers[point.worker].has_excuse = true;
        self.troubles.push(Trouble { fault, point, id: sent.id, call: sent.request.call.name() });
    }

    fn add_step(&mut self, worker: usize, event: StepEvent) {
        self.steps.push(Step { at: self.now, worker, event });
    }
}
