//! Finds the steps of a client that has been replaced, and that can't matter any more: its lock is another's, and the
//! stores reject its token.
//!
//! Without faults, a grant never comes back and a watermark never falls. So such a step has the same answer whenever it's
//! taken, and changes nothing but its own client. The search tries only the orders in which it's taken at once.

use super::parts::{Actor, Service, Stores};
use crate::{
    explore::scenario::{Scenario, Step},
    ids::{LockId, RowId, StoreId},
    program::{AfterStatement, Op, Reply, reachable_after},
    store::{Reason, WriteRequest},
    timeline::ast::{Action, AskKind, ReadHow, TokenChoice, Travel},
    token::Token,
};

/// When an actor's next step is futile.
pub(super) struct Futile {
    actor: usize,
    refusals: Vec<Refusal>,
    /// The lines that it may get to because of a read. Only one of the values that it could read is tried.
    pub(super) lines: Vec<u32>,
}

/// A request that is refused for good once another client was granted this lock.
#[derive(Clone, Copy)]
struct Refusal {
    lock: LockId,
    /// For a request to a store: its token has to be stale there, too.
    stale: Option<(StoreId, RowId, Token)>,
}

/// Whether nothing in the text can bring a grant back, or lower a watermark.
pub(super) fn only_goes_forward(scenario: &Scenario) -> bool {
    let timeline = &scenario.timeline;
    scenario.scripts.len() == timeline.clients.len()
        && timeline.locks.iter().all(|lock| lock.nodes == 0 && lock.half_of.is_none())
        && timeline.stores.iter().all(|store| store.gap.is_none())
}

impl Futile {
    /// `None` if the actor's next step may matter in any case.
    pub(super) fn of(actor: &Actor, scenario: &Scenario) -> Option<Self> {
        let script = &scenario.scripts[actor.index];
        if !actor.is_idle() || !actor.client.machine.runs() || script.has_faults {
            return None;
        }
        let refusal = |op: &Op| Refusal::of(op, actor, scenario);
        let reads =
            |op: &Op| op.statement().is_some_and(|step| is_plain_read(&scenario.steps[step]));
        let next = script.code.get(actor.worker.at)?;
        let mut futile = Self { actor: actor.index, refusals: Vec::new(), lines: Vec::new() };
        if !reads(next) {
            futile.refusals.push(refusal(next)?);
            return Some(futile);
        }
        // What it reads depends on the order. That doesn't matter if all that it could do with it is refused.
        let after = |op: &Op| match refusal(op) {
            Some(Refusal { stale: Some(_), .. }) => AfterStatement::Answered(Reply::Rejected),
            Some(Refusal { stale: None, .. }) => AfterStatement::Answered(Reply::Denied),
            None if reads(op) => AfterStatement::Answered(Reply::Accepted),
            None => AfterStatement::End,
        };
        for place in reachable_after(&script.code, actor.worker.at, Reply::Accepted, after) {
            let op = &script.code[place];
            if !matches!(op, Op::Unless(..) | Op::Jump(_)) && !reads(op) {
                futile.refusals.push(refusal(op)?);
            }
            futile.lines.extend(op.statement().map(|step| scenario.steps[step].line));
        }
        Some(futile)
    }

    pub(super) fn holds(&self, service: &Service, stores: &Stores) -> bool {
        self.refusals.iter().all(|&Refusal { lock, stale }| {
            let last = service.part.leases.last_holder(lock);
            last.is_some_and(|client| client.index() != self.actor)
                && stale.is_none_or(|(store, row, token)| {
                    let request =
                        WriteRequest { row, lock, token: Some(token), ..WriteRequest::default() };
                    let answer = stores.part.machines[store.index()].check(&request);
                    matches!(answer, Err(Reason::Stale { .. }))
                })
        })
    }
}

impl Refusal {
    fn of(op: &Op, actor: &Actor, scenario: &Scenario) -> Option<Self> {
        let step = match *op {
            Op::Check(lock) => return Some(Self { lock, stale: None }),
            _ => Some(&scenario.steps[op.statement()?]).filter(|step| is_simple(step))?,
        };
        let (lock, store, row) = match step.action()? {
            Action::Ask(ask)
                if matches!(ask.kind, AskKind::Renew | AskKind::Release)
                    && ask.travel == Travel::default()
                    && ask.reply_delay.is_none() =>
            {
                return Some(Self { lock: ask.lock, stale: None });
            }
            Action::Write(write)
                if write.token == TokenChoice::Own
                    && write.task.is_none()
                    && write.travel == Travel::default() =>
            {
                (write.lock, write.store, write.row)
            }
            Action::Raise { lock, store, row, token: None }
            | Action::Read { lock, store, row, how: ReadHow::Fenced } => (*lock, *store, *row),
            _ => return None,
        };
        let token = actor.client.machine.belief(lock)?.token?;
        Some(Self { lock, stale: Some((store, row, token)) })
    }
}

/// Whether a timeline reads nothing more into the step than it says.
fn is_simple(step: &Step) -> bool {
    step.implied.is_empty() && step.open.is_none()
}

fn is_plain_read(step: &Step) -> bool {
    is_simple(step) && matches!(step.action(), Some(Action::Read { how: ReadHow::Plain, .. }))
}
