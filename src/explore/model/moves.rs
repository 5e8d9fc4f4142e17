//! Lists the moves that an actor or the lock service may make, and the parts of a state that each one touches.

use super::{
    clocks::reads_clock,
    parts::{Actor, Pending, Rules, Service},
};
use crate::{
    explore::scenario::{FaultKind, Step, travel_of},
    ids::{LockId, StoreId},
    lease::Deadline,
    program::Op,
    sim::Task,
    time::Ms,
    timeline::ast::{Action, LockFault, Peer, ReadHow, Statement},
};

/// A fault that the explorer adds to a write.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Mishap {
    ReplyLost,
    Twice,
    Lost,
}

impl Mishap {
    pub(crate) fn kind(self) -> FaultKind {
        match self {
            Self::ReplyLost => FaultKind::ReplyLost,
            Self::Twice => FaultKind::Duplicate,
            Self::Lost => FaultKind::RequestLost,
        }
    }
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Kind {
    /// The actor does its next instruction.
    Step,
    /// What is pending at this place happens.
    Pending(usize, Option<Mishap>),
    /// The client hears the first of the answers that have arrived.
    Hear,
    /// The client sees by its own clock that its lease is over.
    Notice(LockId),
    /// The client loses its place in the queue.
    Lapse(LockId),
    /// A deadline passes.
    Pass(LockId, Deadline),
    /// A fault that isn't in the text: the step with this index. A client that crashes doesn't come back.
    Fault(usize),
}

/// Something that may happen next.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Move {
    pub(crate) actor: Option<usize>,
    pub(crate) kind: Kind,
    /// The step that it belongs to.
    pub(crate) step: Option<usize>,
    /// A fault loses the answer to this instruction. For a write, that's a [`Mishap`].
    pub(crate) loses_answer: bool,
    pub(super) touches_service: bool,
    pub(super) touches_stores: bool,
    /// It comes in variants: what a replica lacks, or what a clock shows.
    pub(super) has_variants: bool,
}

impl Move {
    fn of_service(actor: Option<usize>, kind: Kind) -> Self {
        Self {
            actor,
            kind,
            step: None,
            loses_answer: false,
            touches_service: true,
            touches_stores: false,
            has_variants: false,
        }
    }

    pub(crate) fn is_fault(self) -> bool {
        self.loses_answer || matches!(self.kind, Kind::Fault(_) | Kind::Pending(_, Some(_)))
    }
}

impl Rules<'_> {
    pub(super) fn moves_of_actor(self, actor: &Actor) -> Vec<Move> {
        let (scenario, own) = (self.scenario, Some(actor.index));
        let mut all = Vec::new();
        for (place, task) in actor.pending.iter().enumerate() {
            if !actor.pending[..place].iter().any(|it| self.comes_first(it, task)) {
                let mishaps = self.mishaps(task).into_iter().map(Some);
                let kinds = [None].into_iter().chain(mishaps).map(|it| Kind::Pending(place, it));
                all.extend(kinds.map(|kind| self.of_pending(actor.index, kind, task)));
            }
        }
        all.extend(actor.unheard.first().map(|_| Move::of_service(own, Kind::Hear)));
        let next = actor.next_op(scenario);
        match next.as_ref().filter(|_| !actor.waits(scenario)) {
            Some(Op::Do(step)) if self.would_overtake(actor, &scenario.steps[*step]) => {}
            Some(Op::Do(step) | Op::Try(step)) => {
                all.push(self.of_step(own, Kind::Step, *step));
                all.extend(self.unanswered(actor, *step));
            }
            Some(Op::Check(_)) if scenario.may_lose_answers => {
                let check = Move::of_service(own, Kind::Step);
                all.extend([check, Move { loses_answer: true, ..check }]);
            }
            Some(_) => all.push(Move::of_service(own, Kind::Step)),
            None => {}
        }
        // Only a job that runs `while held` depends on when its client looks at the clock.
        for lock in
            scenario.locks().filter(|it| scenario.scripts[actor.index].stops_with.contains(it))
        {
            if actor.believes(lock) && !actor.is_over(scenario) && !scenario.never_expires(lock) {
                all.push(Move::of_service(own, Kind::Notice(lock)));
            }
        }
        let has_more = |it: &Pending| matches!(it, Task::GuardedWrite(..) | Task::EndJob { .. });
        let is_running = scenario.client(actor.index).is_some() && actor.client.machine.runs();
        if is_running && (next.is_some() || actor.pending.iter().any(has_more)) {
            let crash = scenario.own_steps + actor.index;
            all.push(self.of_step(own, Kind::Fault(crash), crash));
        }
        all.retain(|next| self.allows(*next));
        all
    }

    pub(super) fn moves_of_service(self, service: &Service) -> Vec<Move> {
        let (scenario, mut all) = (self.scenario, Vec::new());
        for lock in scenario.locks() {
            let deadlines = service.part.leases.deadlines(lock);
            for (place, (deadline, length)) in deadlines.iter().enumerate() {
                // Of one grant's leases on several nodes, the shortest ends first.
                let is_sooner = |(other, it): (usize, &(Deadline, Ms))| match (it.0, *deadline) {
                    (Deadline::Lease { grant, .. }, Deadline::Lease { grant: own, .. }) => {
                        grant == own && (it.1, other) < (*length, place)
                    }
                    _ => false,
                };
                if !deadlines.iter().enumerate().any(is_sooner) {
                    all.push(Move::of_service(None, Kind::Pass(lock, *deadline)));
                }
            }
        }
        for (client, lock, step) in service.part.queued() {
            // A client that insists asks again, which is the same as asking later.
            let queue = service.part.leases.settings(lock).and_then(|it| it.queue);
            let matters = !scenario.steps[step].insists
                || scenario.steps[step].ask().is_some_and(|it| it.travel.copy.is_some())
                || queue.is_some_and(|it| it.trusts_lapsed);
            if matters && !scenario.never_expires(lock) && service.part.leases.waits(client, lock) {
                all.push(Move::of_service(Some(client.index()), Kind::Lapse(lock)));
            }
        }
        let faults = scenario.service_faults.clone();
        all.extend(faults.map(|step| self.of_step(None, Kind::Fault(step), step)));
        all.retain(|next| self.allows(*next));
        all
    }

    /// Whether the move is no fault, or one of a kind that may be added.
    fn allows(self, next: Move) -> bool {
        let kind = match next.kind {
            _ if next.loses_answer => FaultKind::ReplyLost,
            Kind::Pending(_, Some(mishap)) => mishap.kind(),
            Kind::Fault(step) => match self.scenario.steps[step].statement {
                Statement::ClientFault(..) => FaultKind::Crash,
                Statement::LockFault(_, LockFault::Failover { .. }, _) => FaultKind::Failover,
                _ => FaultKind::Restart,
            },
            _ => return true,
        };
        self.may_add(kind)
    }

    /// Whether a store keeps a lock, and so looks at the lock service.
    fn keeps_lock(self) -> bool {
        self.scenario.timeline.stores.iter().any(|it| it.keeps.is_some())
    }

    fn of_step(self, actor: Option<usize>, kind: Kind, index: usize) -> Move {
        let step = &self.scenario.steps[index];
        let statement = &self.scenario.timeline.lines[index].statement;
        let (touches_service, touches_stores) = match statement {
            Statement::Do(
                _,
                Action::Write(_) | Action::Retry(_) | Action::Raise { .. } | Action::Read { .. },
            ) => (self.keeps_lock(), true),
            Statement::StoreFault(..) => (false, true),
            Statement::Do(_, Action::Work(_) | Action::Pause(_)) | Statement::ClientFault(..) => {
                (false, false)
            }
            _ => (true, false),
        };
        let is_slow =
            matches!(statement, Statement::Do(_, Action::Ask(ask)) if ask.travel.delay.is_some());
        let has_variants = !is_slow && reads_clock(self.scenario, step)
            || step.failover().is_some_and(|it| it.1 > Ms::ZERO);
        Move {
            actor,
            kind,
            step: Some(index),
            loses_answer: false,
            touches_service,
            touches_stores,
            has_variants,
        }
    }

    /// The same step, but a fault loses its answer.
    fn unanswered(self, actor: &Actor, index: usize) -> Option<Move> {
        let step = &self.scenario.steps[index];
        let asks = match step.action()? {
            Action::Read { store, row, how: ReadHow::Cache, .. } => {
                actor.client.machine.memory(*store, *row).is_none()
            }
            Action::Ask(_) | Action::Mint(_) | Action::Raise { .. } | Action::Read { .. } => true,
            _ => false,
        };
        let instead = self.of_step(Some(actor.index), Kind::Step, step.unanswered.unwrap_or(index));
        (asks && self.scenario.may_lose_answers).then_some(Move { loses_answer: true, ..instead })
    }

    fn of_pending(self, actor: usize, kind: Kind, task: &Pending) -> Move {
        let touches_stores =
            matches!(task, Task::Arrive { .. } | Task::Apply { .. } | Task::GuardedWrite(..));
        let step = &self.scenario.steps[task.line()];
        Move {
            actor: Some(actor),
            kind,
            step: Some(task.line()),
            loses_answer: false,
            touches_service: !touches_stores || self.keeps_lock(),
            touches_stores,
            has_variants: matches!(task, Task::Ask(_)) && reads_clock(self.scenario, step),
        }
    }

    /// Whether a message that was sent earlier has to arrive before this one.
    fn comes_first(self, earlier: &Pending, task: &Pending) -> bool {
        match (earlier, task) {
            (Task::Ask(first), Task::Ask(then)) => first.line == then.line,
            _ => {
                let is_same_way = sent_to(task).is_some() && sent_to(earlier) == sent_to(task);
                is_same_way && (self.options.in_order || earlier.line() == task.line())
            }
        }
    }

    /// Reading and raising take no time, so they'd reach the store before a write that is on its way.
    fn would_overtake(self, actor: &Actor, step: &Step) -> bool {
        let store = match step.action() {
            Some(Action::Read { store, row, how: ReadHow::Cache, .. })
                if actor.client.machine.memory(*store, *row).is_some() =>
            {
                return false;
            }
            Some(Action::Raise { store, .. } | Action::Read { store, .. }) => *store,
            _ => return false,
        };
        let gets_through =
            actor.client.machine.runs() && !actor.client.is_cut_off(Peer::Store(store));
        self.options.in_order
            && gets_through
            && actor.pending.iter().any(|it| sent_to(it) == Some(store))
    }

    fn mishaps(self, task: &Pending) -> Vec<Mishap> {
        let Task::Arrive { request, line, .. } = task else { return Vec::new() };
        if request.copy || request.forwarded {
            return Vec::new();
        }
        let mut action = self.scenario.steps[*line].action().cloned();
        let is_single = action.as_mut().and_then(travel_of).is_some_and(|it| it.copy.is_none());
        let all = [
            (Mishap::ReplyLost, !request.reply_lost),
            (Mishap::Twice, is_single),
            (Mishap::Lost, is_single),
        ];
        all.into_iter().filter(|it| it.1).map(|it| it.0).collect()
    }
}

/// The store that a client has sent this to.
fn sent_to(task: &Pending) -> Option<StoreId> {
    let Task::Arrive { request, .. } = task else { return None };
    (!request.forwarded).then_some(request.store)
}

/// The line in which this write waits at its store, if it has to take its turn: the store, and whether it was checked.
pub(super) fn line_at_store(rules: Rules, task: &Pending) -> Option<(StoreId, bool)> {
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
