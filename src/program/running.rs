//! A worker while it runs. What a program means beyond its single statements is decided here, for the run in turn and
//! for the explorer.

use super::{
    code::{Op, Reply},
    paths::{AfterStatement, reachable_after},
};
use crate::{
    client::Client,
    ids::{Cast, ClientId, LockId, Value},
    lease::{AcquireRequest, Denied, LeaseManager},
    sim::EventKind,
    time::Ms,
    timeline::{
        ast::{Action, AskKind, Statement, Timeline},
        spell_name,
    },
};

/// Where a worker is in its code, and what its conditions are about.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct RunningWorker {
    /// Its next instruction.
    pub(crate) at: usize,
    /// The answer to its last request.
    pub(crate) reply: Option<Reply>,
    /// The value of its last read.
    pub(crate) value: Option<Value>,
}

/// The lock service at one moment.
#[derive(Clone, Copy)]
pub(crate) struct LockView<'v> {
    pub(crate) leases: &'v LeaseManager,
    pub(crate) now: Ms,
}

impl RunningWorker {
    /// Follows conditions and jumps up to its next statement.
    pub(crate) fn branch(&mut self, code: &[Op], cast: &Cast) {
        loop {
            self.at = match code.get(self.at) {
                Some(Op::Unless(condition, _)) if condition.holds(self.reply, self.value, cast) => {
                    self.at + 1
                }
                Some(Op::Unless(_, target) | Op::Jump(target)) => *target,
                Some(Op::Do(_) | Op::Try(_) | Op::Check(_) | Op::Restart) | None => return,
            };
        }
    }

    /// Takes note of an event that its action has caused. Returns the answer, if the event is one.
    pub(crate) fn hear(&mut self, action: &Action, event: EventKind) -> Option<Reply> {
        // A job's renewals aren't answers to the worker.
        if matches!(action, Action::Work(_)) {
            return None;
        }
        self.reply = Some(Reply::of(event)?);
        if matches!(action, Action::Read { .. }) {
            self.value = if let EventKind::ReadServed { value, .. } = event { value } else { None };
        }
        self.reply
    }

    /// Runs a `check`.
    pub(crate) fn check(&mut self, client: &Client, lock: LockId, locks: LockView) {
        self.reply = Some(locks.check(client, lock));
        self.at += 1;
    }

    /// Runs a `try acquire` that fails, if a timeline's `acquire` would mean something else there: it would join the
    /// queue, or skip a job that the worker does all the same. `reply` is what the worker gets. Returns false if the
    /// simulator has to run the next instruction.
    pub(crate) fn turn_away(
        &mut self,
        code: &[Op],
        timeline: &Timeline,
        locks: LockView,
        reply: Reply,
    ) -> bool {
        let Some(op @ Op::Try(_)) = code.get(self.at) else { return false };
        let Some((client, lock)) = acquisition(op, timeline) else { return false };
        let is_turned_away =
            match locks.leases.clone().acquire(AcquireRequest::new(locks.now, client, lock)) {
                Ok(_) | Err(Denied::NoTokenLeft) => false,
                Err(Denied::Queued { .. }) => true,
                Err(_) => self.works_without(lock, code, timeline, reply),
            };
        if is_turned_away {
            self.reply = Some(reply);
            self.at += 1;
        }
        is_turned_away
    }

    /// Whether it may start a job under this lock before it's granted, if the next instruction gets this answer.
    fn works_without(&self, lock: LockId, code: &[Op], timeline: &Timeline, reply: Reply) -> bool {
        let is_same = |other: LockId| timeline.whole(other) == timeline.whole(lock);
        let asks_again =
            |op: &Op| acquisition(op, timeline).is_some_and(|(_, other)| is_same(other));
        let after = |op: &Op| match (op, action(op, timeline)) {
            (Op::Try(_), _) if asks_again(op) => AfterStatement::Answered(Reply::Denied),
            _ if asks_again(op) => AfterStatement::End,
            (_, Some((_, Action::Work(_) | Action::Pause(_)))) => AfterStatement::Unchanged,
            _ => AfterStatement::Unknown,
        };
        reachable_after(code, self.at, reply, after).into_iter().any(|place| {
            matches!(action(&code[place], timeline), Some((_, Action::Work(job))) if job.lock.is_some_and(is_same))
        })
    }
}

impl LockView<'_> {
    /// The answer to this client's `check`.
    pub(crate) fn check(self, client: &Client, lock: LockId) -> Reply {
        let grant = client.belief(lock).map(|belief| belief.grant);
        let is_valid = self.leases.check_grant(self.now, lock, grant).is_ok();
        if is_valid { Reply::Granted } else { Reply::Denied }
    }

    /// The line that stands in a timeline for a `check`, or for a `try acquire` that is turned away. `at` is its time there.
    pub(crate) fn expect_holder(self, lock: LockId, at: Ms, cast: &Cast) -> String {
        let name = spell_name(cast.lock(lock).raw());
        match self.leases.holder(self.now, lock) {
            Some(grant) => {
                format!(
                    "expect {name} holder = {} at {at}",
                    spell_name(cast.client(grant.holder).raw())
                )
            }
            None => format!("expect {name} free at {at}"),
        }
    }
}

/// Who does what in this instruction.
pub(super) fn action<'t>(op: &Op, timeline: &'t Timeline) -> Option<(ClientId, &'t Action)> {
    match &timeline.lines.get(op.statement()?)?.statement {
        Statement::Do(client, action) => Some((*client, action)),
        _ => None,
    }
}

/// Who asks for which lock in this instruction.
pub(super) fn acquisition(op: &Op, timeline: &Timeline) -> Option<(ClientId, LockId)> {
    match action(op, timeline)? {
        (client, Action::Ask(ask)) if ask.kind == AskKind::Acquire => Some((client, ask.lock)),
        _ => None,
    }
}
