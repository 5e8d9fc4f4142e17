//! A scenario, and the timeline through which the simulator runs its steps.

use super::{
    needs::{Need, needs},
    step::{Step, given, travel_of},
};
use crate::{
    clock::Clock,
    ids::{ClientId, KeyId, LockId, StoreId},
    program::Op,
    time::Ms,
    timeline::{
        Parsed,
        ast::{
            Action, Ask, AskKind, ClientFault, Job, Line, LockFault, Span, Statement, StoreFault,
            Timeline, When,
        },
    },
    token::TokenSource,
};
use std::ops::Range;

/// What one actor does.
pub(crate) struct Script {
    pub(crate) code: Vec<Op>,
    /// By instruction.
    pub(crate) needs: Vec<Vec<Need>>,
    /// The text has faults of this client.
    pub(crate) has_faults: bool,
    /// The locks whose loss stops one of its jobs.
    pub(crate) stops_with: Vec<LockId>,
    /// The closest client before it that does the same.
    pub(crate) twin: Option<usize>,
}

pub(crate) struct Scenario {
    pub(crate) is_program: bool,
    /// A fault may lose the answer to any request, not only to a write.
    pub(crate) may_lose_answers: bool,
    /// The idempotency keys that aren't in the text, and mark the attempts of a retry.
    pub(crate) retry_keys: Vec<KeyId>,
    /// What the spans of the steps are about.
    pub(crate) text: String,
    /// The lines of the text that aren't statements: how each example begins.
    pub(crate) scene: String,
    /// The steps of the text, a crash for each client, the faults of locks and stores that may be added, and then the
    /// steps that stand in for unanswered ones.
    pub(crate) steps: Vec<Step>,
    /// How many steps are from the text.
    pub(crate) own_steps: usize,
    /// The steps that are faults of locks and stores, and may be added.
    pub(crate) service_faults: Range<usize>,
    /// A line for each step. Whatever may take time in it does, so that the simulator leaves the rest for later.
    pub(crate) timeline: Timeline,
    /// The clients that, in the own run, go on with an answer unread: it came while they were paused.
    pub(crate) slow_listeners: Vec<ClientId>,
    /// How long each gateway takes at least.
    pub(crate) forwards_after: Vec<Ms>,
    /// One for each client, and then one for each lock or store that has faults.
    pub(crate) scripts: Vec<Script>,
}

impl Scenario {
    pub(super) fn new(
        parsed: &Parsed,
        scene: String,
        mut steps: Vec<Step>,
        codes: Vec<Vec<Op>>,
    ) -> Self {
        let mut timeline = Timeline { expects: Vec::new(), ..parsed.timeline.clone() };
        let own_steps = steps.len();
        steps.extend(added_faults(&timeline).map(|fault| Step::new(fault, 0)));
        let service_faults = own_steps + timeline.clients.len()..steps.len();
        let keeps = |it: &&Step| {
            matches!(it.client_fault(), Some(ClientFault::Partition { keeps_messages: true, .. }))
        };
        let held_back: Vec<_> =
            steps.iter().filter(keeps).map(|it| it.statement.subject()).collect();
        let line = |(number, step): (u32, &Step)| Line {
            number,
            span: Span::default(),
            when: When::At(given(Ms::ZERO)),
            statement: untimed(step, held_back.contains(&step.statement.subject())),
            expected: Vec::new(),
        };
        timeline.lines = (0..).zip(&steps).map(line).collect();
        let stores = timeline.stores.iter_mut();
        let after = stores.map(|it| it.forwards.as_mut()?.after.replace(given(LATER)));
        let forwards_after = after.map(|it| it.map_or(Ms::ZERO, |it| it.value)).collect();
        let mut scenario = Self {
            is_program: false,
            may_lose_answers: false,
            retry_keys: Vec::new(),
            slow_listeners: Vec::new(),
            text: parsed.text().to_owned(),
            scene,
            steps,
            own_steps,
            service_faults,
            timeline,
            forwards_after,
            scripts: Vec::new(),
        };
        for code in codes {
            scenario.scripts.push(scenario.script(code));
        }
        scenario
    }

    fn script(&self, code: Vec<Op>) -> Script {
        let has_faults = self.steps_of(&code).any(|it| it.client_fault().is_some());
        let jobs = self.steps_of(&code).filter_map(Step::job).filter(|job| job.while_held);
        let (clients, own) = (&self.timeline.clients, self.scripts.len());
        let is_twin = |other: &usize| {
            let theirs = &self.scripts[*other].code;
            own < clients.len()
                && clients[own] == clients[*other]
                && code.len() == theirs.len()
                && code.iter().zip(theirs).all(|(one, other)| self.is_same(one, other))
        };
        Script {
            needs: needs(&code, &self.steps, &self.timeline, has_faults),
            has_faults,
            stops_with: jobs.filter_map(|job| job.lock).collect(),
            twin: (0..own).rfind(is_twin),
            code,
        }
    }

    fn is_same(&self, one: &Op, other: &Op) -> bool {
        let (Some(one), Some(other)) = (one.statement(), other.statement()) else {
            return one == other;
        };
        let essence = |index: usize| {
            let Statement::Do(_, action) = &self.timeline.lines[index].statement else {
                return None;
            };
            let Step { awaited_at, insists, implied, open, handled_at, .. } = &self.steps[index];
            Some((
                action,
                awaited_at,
                insists,
                implied,
                open,
                self.has_clock_tokens().then_some(handled_at),
            ))
        };
        essence(one).is_some() && essence(one) == essence(other)
    }

    pub(crate) fn steps_of<'s>(&'s self, code: &'s [Op]) -> impl Iterator<Item = &'s Step> {
        code.iter().filter_map(|op| self.steps.get(op.statement()?))
    }

    /// The client that this actor is, if it's one.
    pub(crate) fn client(&self, actor: usize) -> Option<ClientId> {
        u32::try_from(actor).ok().filter(|_| actor < self.timeline.clients.len()).map(ClientId)
    }

    pub(crate) fn clients(&self) -> impl Iterator<Item = ClientId> + use<> {
        (0..).map(ClientId).take(self.timeline.clients.len())
    }

    pub(crate) fn locks(&self) -> impl Iterator<Item = LockId> + use<> {
        (0..).map(LockId).take(self.timeline.locks.len())
    }

    /// How long a lease lasts, in true time.
    pub(crate) fn lease(&self, lock: LockId) -> Ms {
        let spec = &self.timeline.locks[self.timeline.whole(lock).index()];
        spec.clock.true_length(spec.lease.value)
    }

    /// How much of a lease is used at the end of a job without pauses, if `used` was at its start. A whole lease or more
    /// means that it has expired.
    pub(crate) fn lease_used_after(&self, job: &Job, lock: LockId, used: Ms) -> Ms {
        let length = job.length.value;
        let every = job.renewing.filter(|_| job.lock == Some(lock)).map(|every| every.value);
        // A renewal comes too late at the very end of the job, or of the lease.
        match every.filter(|every| *every < length && used.plus(*every) < self.lease(lock)) {
            Some(every) => since_last_renewal(length, every),
            None => used.plus(length),
        }
    }

    pub(crate) fn never_expires(&self, lock: LockId) -> bool {
        self.lease(lock) == Ms::FOREVER
    }

    /// How long other clients can keep this actor waiting for a lock.
    pub(crate) fn longest_wait(&self, actor: usize, lock: LockId) -> Ms {
        let delay = self.timeline.locks[lock.index()].settings().lock_delay;
        let others = self.steps[..self.own_steps]
            .iter()
            .filter(|step| step.statement.subject() != self.client(actor));
        let holds_for = |step: &Step| match step.action() {
            Some(Action::Ask(Ask {
                kind: AskKind::Acquire | AskKind::Renew, lock: asked, ..
            })) if *asked == lock => self.lease(lock).plus(delay),
            Some(Action::Work(job)) if job.lock == Some(lock) && job.renewing.is_some() => {
                job.length.value
            }
            _ => Ms::ZERO,
        };
        others.map(holds_for).fold(Ms::ZERO, Ms::plus)
    }

    /// The lock whose lease this step's job renews often enough, as long as its client runs.
    pub(crate) fn keeps_alive(&self, step: usize) -> Option<LockId> {
        let job = self.steps[step].job()?;
        job.lock.filter(|lock| job.renewing.is_some_and(|it| it.value < self.lease(*lock)))
    }

    /// Whether any client asks for a lock that has tokens.
    pub(crate) fn has_tokens(&self) -> bool {
        self.steps
            .iter()
            .filter_map(Step::acquires)
            .any(|it| self.timeline.locks[it.index()].nodes == 0)
    }

    /// Whether a job has a name. Such a job may run only once, while others only mustn't overlap.
    pub(crate) fn has_named_job(&self) -> bool {
        self.steps.iter().filter_map(Step::job).any(|job| job.task.is_some())
    }

    /// Whether the text gives a clock an offset or a rate, or sets one.
    pub(crate) fn has_own_clocks(&self) -> bool {
        let of_locks = self.timeline.locks.iter().map(|lock| lock.clock);
        let mut clocks = of_locks.chain(self.timeline.clients.iter().map(|client| client.clock));
        let sets_clock = |step: &Step| {
            matches!(
                step.statement,
                Statement::ClientFault(_, ClientFault::Clock { .. })
                    | Statement::LockFault(
                        _,
                        LockFault::Clock { .. } | LockFault::NodeClock { .. },
                        _
                    )
            )
        };
        clocks.any(|clock| clock != Clock::default()) || self.steps.iter().any(sets_clock)
    }

    pub(crate) fn has_clock_tokens(&self) -> bool {
        self.timeline.locks.iter().any(|it| it.tokens.value == TokenSource::ClientTime)
    }

    /// How much each failover of this lock in the text loses.
    pub(crate) fn failovers(&self, of: LockId) -> impl Iterator<Item = Ms> {
        self.steps[..self.own_steps]
            .iter()
            .filter_map(Step::failover)
            .filter(move |it| it.0 == of)
            .map(|it| it.1)
    }
}

/// How long before the end of a job its watchdog renews for the last time.
pub(crate) fn since_last_renewal(length: Ms, every: Ms) -> Ms {
    Ms((length.0 - 1) % every.0.max(1) + 1)
}

/// Any time but zero.
const LATER: Ms = Ms(1);

/// The statement as the simulator runs it.
fn untimed(step: &Step, may_be_held_back: bool) -> Statement {
    let mut statement = step.statement.clone();
    match &mut statement {
        Statement::Do(_, action) => {
            if let Some(travel) = travel_of(action) {
                // To all others, a slow request whose client waits for it is a pause.
                let is_slow = step.ask().is_none() || travel.delay.is_some() || may_be_held_back;
                travel.delay = is_slow.then_some(given(LATER));
                travel.copy = travel.copy.map(|_| given(LATER));
            }
            match action {
                Action::Ask(ask) => ask.reply_delay = ask.reply_delay.map(|_| given(LATER)),
                Action::CheckThenWrite(it) | Action::RenewThenWrite(it) => {
                    it.gap = Some(given(LATER))
                }
                Action::Pause(length) => *length = given(length.value),
                Action::Work(job) => {
                    job.length = given(job.length.value);
                    job.renewing = job.renewing.map(|it| given(it.value));
                }
                _ => {}
            }
        }
        Statement::ClientFault(_, ClientFault::Crash { length, .. }) => length.value = Ms::ZERO,
        Statement::LockFault(_, LockFault::Failover { losing, .. }, _) => *losing = Ms::ZERO,
        _ => {}
    }
    statement
}

fn added_faults(timeline: &Timeline) -> impl Iterator<Item = Statement> {
    let crash = ClientFault::Crash { length: given(Ms::ZERO), keeps_token: false };
    let clients = (0..).map(ClientId).take(timeline.clients.len());
    let mut all: Vec<_> = clients.map(|it| Statement::ClientFault(it, crash.clone())).collect();
    for (lock, spec) in (0..).map(LockId).zip(&timeline.locks).filter(|it| it.1.half_of.is_none()) {
        let mut add = |fault| all.push(Statement::LockFault(lock, fault, Span::default()));
        // A log or a store loses nothing that was acknowledged.
        let is_kept = matches!(spec.tokens.value, TokenSource::Log(_))
            || timeline.stores.iter().any(|it| it.keeps.is_some_and(|it| it.value == lock));
        for node in 1..=spec.nodes {
            add(LockFault::NodeCrash { node, length: Ms(1_000), keeps_lock: false });
        }
        if spec.nodes == 0 && !is_kept {
            add(LockFault::Failover { losing: Ms::ZERO, renewing: false });
        }
        // Other counters and watermarks don't notice a restart.
        if matches!(spec.tokens.value, TokenSource::Sequence { .. }) {
            add(LockFault::Restart);
        }
    }
    let volatile = (0..).map(StoreId).zip(&timeline.stores).filter(|it| it.1.volatile);
    all.into_iter().chain(volatile.map(|it| Statement::StoreFault(it.0, StoreFault::Restart)))
}
