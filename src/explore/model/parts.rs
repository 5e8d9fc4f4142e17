//! The parts of a state: each actor, the lock service and the stores.

use crate::{
    explore::scenario::{FaultKind, FaultKinds, Need, Options, Reductions, Scenario, Step},
    ids::LockId,
    lease::LockImage,
    program::{Op, RunningWorker},
    sim::{ClientPart, EventId, LockPart, StorePart, Task},
    time::Ms,
    timeline::ast::Job,
};
use litemap::LiteMap;

/// A message that is on its way, or something that a client has left to do.
pub(crate) type Pending = Task<EventId>;

/// What stays the same during a search.
#[derive(Clone, Copy)]
pub(crate) struct Rules<'s> {
    pub(crate) scenario: &'s Scenario,
    pub(crate) options: Options,
    pub(crate) fault_kinds: FaultKinds,
    pub(crate) reductions: Reductions,
}

impl Rules<'_> {
    /// Whether the explorer may add a fault of this kind.
    pub(crate) fn may_add(self, kind: FaultKind) -> bool {
        self.options.faults > 0 && self.fault_kinds.contains(kind)
    }
}

/// A client, or the faults of one lock or store.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Actor {
    pub(crate) index: usize,
    pub(crate) worker: RunningWorker,
    /// It has begun the `wait` that is its next instruction.
    pub(crate) sleeps: bool,
    /// Its wait for the lock of its next instruction is counted in `worked`.
    pub(crate) has_waited: bool,
    /// The steps that come before its next instruction, because an answer implied them.
    pub(crate) implied: Vec<usize>,
    pub(crate) client: ClientPart,
    /// Messages in the order in which they were sent, and then what belongs to jobs.
    pub(crate) pending: Vec<Pending>,
    /// The answers that have arrived and that it hasn't heard yet, each with its step.
    pub(super) unheard: Vec<(usize, Pending)>,
    /// The steps that wait in a lock's queue.
    pub(crate) queued: Vec<usize>,
    /// It numbers its own requests, so that the numbers don't depend on what others did before.
    pub(super) writes: u32,
    pub(super) asks: u32,
    /// With short pauses: how much of each lease its jobs and waits have used since the last renewal, the running one included.
    pub(super) worked: LiteMap<LockId, Ms>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Service {
    pub(crate) part: LockPart,
    /// How many failovers of the text each lock has left.
    pub(super) failovers: LiteMap<LockId, usize>,
    /// Each lock just before its latest grant, if a failover may be added.
    pub(super) before_grant: LiteMap<LockId, LockImage>,
    /// Only where clocks make tokens: the earliest time that it can be.
    pub(crate) time: Ms,
    /// That time at the start of each lease.
    pub(super) leased_at: LiteMap<LockId, Ms>,
    /// What clocks have shown for tokens.
    pub(crate) shown: Vec<Ms>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Stores {
    pub(super) part: StorePart,
    /// The writes of all clients that a store takes first come, first served: between its check and its write, or from
    /// a gateway that keeps their order.
    pub(super) in_line: Vec<Pending>,
}

impl Actor {
    pub(crate) fn next_op(&self, scenario: &Scenario) -> Option<Op> {
        let next = || scenario.scripts[self.index].code.get(self.worker.at).cloned();
        self.implied.first().map(|step| Op::Do(*step)).or_else(next)
    }

    pub(crate) fn next_step<'s>(&self, scenario: &'s Scenario) -> Option<&'s Step> {
        scenario.steps.get(self.next_op(scenario)?.statement()?)
    }

    /// The job of each pending task that belongs to one.
    pub(crate) fn jobs<'s>(&self, scenario: &'s Scenario) -> impl Iterator<Item = &'s Job> {
        self.pending.iter().filter_map(|task| scenario.steps[task.line()].job())
    }

    pub(super) fn is_idle(&self) -> bool {
        self.pending.is_empty()
            && self.unheard.is_empty()
            && self.queued.is_empty()
            && self.implied.is_empty()
    }

    pub(crate) fn is_over(&self, scenario: &Scenario) -> bool {
        self.is_idle() && self.next_op(scenario).is_none()
    }

    pub(crate) fn believes(&self, lock: LockId) -> bool {
        self.client.machine.belief(lock).is_some_and(|belief| belief.holds)
    }

    /// With short pauses: whether its jobs use up its lease of this lock.
    pub(crate) fn overruns(&self, scenario: &Scenario, lock: LockId) -> bool {
        self.worked.get(&lock).is_some_and(|used| *used >= scenario.lease(lock))
    }

    /// Whether it waits for an answer or a job before it goes on. A fault only waits for the lock.
    pub(crate) fn waits(&self, scenario: &Scenario) -> bool {
        let is_fault = self.next_step(scenario).is_some_and(|it| it.client_fault().is_some())
            || !self.client.machine.runs();
        // What an answer implies doesn't wait for other lines.
        let line = self.implied.first().map(|step| scenario.steps[*step].line);
        let is_awaited = |step: usize| {
            scenario.steps[step].awaited_at <= self.worker.at
                && line.is_none_or(|it| it == scenario.steps[step].line)
        };
        let holds_up = |task: &&Pending| match task {
            Task::Ask(request) | Task::Answer { request, .. } => !request.copy,
            Task::Arrive { request, .. } | Task::Apply { request, .. } => {
                !is_fault && !request.copy && !request.forwarded
            }
            _ => !is_fault,
        };
        let steps = self.pending.iter().filter(holds_up).map(|it| it.line());
        steps
            .chain(self.unheard.iter().map(|it| it.0))
            .chain(self.queued.iter().copied())
            .any(is_awaited)
    }

    /// The lock without which it can't go on.
    pub(crate) fn wants(&self, scenario: &Scenario) -> Option<LockId> {
        let (waits, next) = (self.waits(scenario), self.next_step(scenario));
        match self.queued.last() {
            Some(step) if waits || next.is_none() => scenario.steps[*step].acquires(),
            _ => next.filter(|it| it.insists && !waits)?.acquires(),
        }
    }

    /// Follows conditions and jumps up to its next request.
    pub(super) fn branch(&mut self, scenario: &Scenario) {
        self.worker.branch(&scenario.scripts[self.index].code, &scenario.timeline.cast);
    }

    /// Brings it into the one form that all equal actors have.
    pub(super) fn settle(&mut self, Rules { scenario, options, reductions, .. }: Rules) {
        let job = |task: &Pending| match *task {
            Task::EndJob { line, .. } => Some((line, 0)),
            Task::RenewForJob(line) => Some((line, 1)),
            _ => None,
        };
        self.pending.retain(|task| job(task).is_none_or(|(line, _)| self.client.works_on(line)));
        let place = |task: &Pending| job(task).map_or(0, |(line, rank)| 1 + 2 * line as u64 + rank);
        self.pending.sort_by_key(place);
        let asked =
            |step: usize| scenario.steps[step].acquires().map(|it| scenario.timeline.whole(it));
        self.queued.retain(|step| asked(*step).is_some_and(|lock| self.client.waits_for(lock)));
        let asks = self.pending.iter().any(|it| matches!(it, Task::Ask(_) | Task::Answer { .. }));
        if !self.client.machine.runs() {
            self.unheard.clear();
        }
        if !asks && self.unheard.is_empty() && !self.client.holds_back() {
            self.client.forget_asks();
            self.asks = 0;
        }
        if !self.waits(scenario) {
            self.branch(scenario);
        }
        if !scenario.is_program {
            self.worker = RunningWorker { at: self.worker.at, ..RunningWorker::default() };
        }
        if reductions.forget && self.is_idle() && !self.client.holds_back() {
            self.forget(scenario, options);
        }
    }

    fn forget(&mut self, scenario: &Scenario, options: Options) {
        let needs = |need| scenario.scripts[self.index].needs[self.worker.at].contains(&need);
        self.worker.reply = self.worker.reply.filter(|_| needs(Need::Reply));
        self.worker.value = self.worker.value.filter(|_| needs(Need::Value));
        self.client.last_request = self.client.last_request.filter(|_| needs(Need::LastWrite));
        // A belief can still end: when the client sets its clock, or isn't paused as its lease expires.
        let may_end = options.leases_outlast_pauses() || scenario.scripts[self.index].has_faults;
        self.client.machine.keep_only(
            |store, row| needs(Need::Row(store, row)),
            |lock| may_end || needs(Need::Grant(scenario.timeline.whole(lock))),
        );
        if self.is_over(scenario) {
            self.writes = 0;
            self.worked.clear();
        }
    }
}
