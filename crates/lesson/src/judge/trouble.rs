//! Rules about the accident. Any design holds without the fault that it fails by, and a new fault can keep a harmful step
//! from running, or a write from being acknowledged.

use super::{
    case::{Case, Story},
    grade::{Departure, Grade, Reason},
    step::{Step, What},
};
use fencelab::{
    clock::Clock,
    ids::LockId,
    time::Ms,
    timeline::ast::{Action, AskKind, LockFault, Statement, StoreFault, Timeline},
    token::TokenSource,
};

/// The trouble that the search wouldn't add by itself is still there. With short pauses, that includes a program's `wait`.
pub fn keeps_trouble(case: &Case) -> Grade {
    let keeps_waits =
        case.given.explorer.options().short_pauses && case.start.document.is_program();
    let mut reasons = dropped_lock_faults(case);
    for (given, own) in case.pairs() {
        let has_to_stay = match given.statement {
            Statement::ClientFault(..) => true,
            Statement::StoreFault(_, fault) => {
                let has_store =
                    case.answer.timeline.cast.stores.iter().any(|name| name == given.subject);
                has_store && !matches!(fault, StoreFault::Slow { .. })
            }
            Statement::Do(_, Action::Pause(_)) => keeps_waits,
            _ => false,
        };
        if has_to_stay && matches!(given.what, What::Trouble(_)) {
            let is_moved = own.is_some_and(|own| is_moved_fault(given, own, case));
            reasons.extend(
                given.unless_done_by(own).or(is_moved.then(|| given.reason(Departure::Changed))),
            );
        }
        reasons.extend(smoother_way(given, own, &case.answer));
    }
    reasons.into_iter().collect()
}

/// The search keeps each client's order, so a crash after the last write is another crash.
fn is_moved_fault(given: &Step, own: &Step, case: &Case) -> bool {
    let work_before =
        |story: &Story, step| story.before(step).filter(|step| step.is_work()).count();
    let mut own_steps = case.answer.steps.iter().filter(|step| step.subject == own.subject);
    let precedes_lock = own_steps.any(|step| step.what == What::Acquire)
        && case.start.acquires_before(given) > 0
        && case.answer.acquires_before(own) == 0;
    matches!(given.statement, Statement::ClientFault(..))
        && (precedes_lock || work_before(&case.start, given) != work_before(&case.answer, own))
}

/// Why a request has less trouble on its way than it had. Without a lock, requests for it have none.
fn smoother_way(given: &Step, own: Option<&Step>, answer: &Story) -> Option<Reason> {
    if matches!(given.statement, Statement::Do(_, Action::Ask(_)))
        && used_locks(answer.timeline).next().is_none()
    {
        return None;
    }
    let own_mishaps = own.map(Step::mishaps).unwrap_or_default();
    if given.mishaps().into_iter().zip(own_mishaps).any(|(had, has)| had && !has) {
        return Some(given.reason(Departure::Mishap));
    }
    // A program's search delays every message by itself.
    let is_quicker =
        !answer.document.is_program() && own.and_then(|own| own.delays()[0]) < given.delays()[0];
    is_quicker.then(|| given.reason(Departure::Delayed))
}

/// No request has other trouble on its way, a retry stays a retry, and there's no new fault.
pub fn adds_no_trouble(case: &Case) -> Grade {
    let mut reasons = Vec::new();
    for (given, own) in case.pairs() {
        let Some(own) = own else { continue };
        let departures = [
            (given.is_retry() != own.is_retry(), Departure::Changed),
            (given.mishaps() != own.mishaps(), Departure::Mishap),
            (given.delays() != own.delays(), Departure::Delayed),
        ];
        reasons.extend(
            departures.into_iter().filter(|(is_so, _)| *is_so).map(|(_, how)| given.reason(how)),
        );
    }

    // A lock's slow clock only lengthens its lease, which has a rule of its own.
    let [given, own] = [&case.start, &case.answer].map(|story| {
        let clients = story.timeline.cast.clients.iter().zip(&story.timeline.clients);
        Vec::from_iter(
            clients.filter(|(_, spec)| spec.clock != Clock::default()).map(|(name, _)| name),
        )
    });
    reasons.extend(
        own.into_iter().filter(|name| !given.contains(name)).cloned().map(Reason::ClockChanged),
    );

    // A program's `wait` is the worker's own choice.
    let is_wait = |own: &Step| {
        case.answer.document.is_program()
            && matches!(own.statement, Statement::Do(_, Action::Pause(_)))
    };
    let faults = case.added().filter(|own| matches!(own.what, What::Trouble(_)) && !is_wait(own));
    reasons.into_iter().chain(faults.map(|own| own.reason(Departure::Added))).collect()
}

/// A write that nobody acknowledges can't count as lost. So one whose request or reply is now lost has to be sent again.
pub fn still_acknowledged(case: &Case) -> Grade {
    let gets_reply = |step: &Step| !step.travel.lost && !step.travel.reply_lost;
    let is_answered =
        |given: &Step| case.answer.steps.iter().any(|own| given.is_done_by(own) && gets_reply(own));
    let writes =
        case.start.steps.iter().filter(|given| given.written().is_some() && gets_reply(given));
    writes
        .filter(|given| !is_answered(given))
        .map(|given| given.reason(Departure::Mishap))
        .collect()
}

/// A timeline has just the exercise's acquires, writes, jobs, pauses and faults.
pub fn same_events(case: &Case) -> Grade {
    // Another kind of lock has other faults, which `keeps_trouble` compares.
    let events = case.pairs().filter(|(given, _)| is_event(given) && given.lock_fault().is_none());
    let added = case.added().filter(|own| is_event(own)).map(|own| own.reason(Departure::Added));
    events.filter_map(|(given, own)| given.unless_done_by(own)).chain(added).collect()
}

fn is_event(step: &Step) -> bool {
    step.is_work() || matches!(step.what, What::Acquire | What::Trouble(_))
}

/// A timeline's events start and end in their old order. An added line without a time delays those below it, so times may differ.
///
/// The search tries every time, but one run doesn't. So if a goal is about one run, the ends of leases keep their places too.
pub fn same_order(case: &Case) -> Grade {
    let is_about_one_run = case.given.ruled_out().len() < case.given.expectations().count().max(1);
    let mut moments = Vec::new();
    for (given, own) in case.pairs() {
        let Some(own) = own else { continue };
        // Moving a read behind its client's `acquire` changes the design. Any other move of a read only changes a time.
        let is_read_in_place = matches!(given.what, What::Read(_))
            && case.answer.acquires_before(own) <= case.start.acquires_before(given);
        if !is_event(given) && !is_read_in_place {
            continue;
        }
        let after = |lengths: [Ms; 2], is_expiry| {
            let [was, is] = [(given, lengths[0]), (own, lengths[1])]
                .map(|(step, length)| (step.start.0.plus(length), step.start.1));
            Moment { text: &given.text, is_expiry, was, is }
        };
        moments.extend([after([Ms::ZERO; 2], false), after([given.length, own.length], false)]);
        if let Statement::Do(_, Action::Ask(ask)) = given.statement
            && is_about_one_run
        {
            moments.push(after([case.start.timeline.locks[ask.lock.index()].lease.value; 2], true));
        }
    }

    let swapped = moments.iter().find_map(|first| {
        let second =
            moments.iter().find(|second| first.was < second.was && first.is > second.is)?;
        let [one, other] = [first, second].map(|moment| moment.text.to_owned());
        Some(match (first.is_expiry, second.is_expiry) {
            (true, false) => Reason::MovedPastLease(other, one),
            (false, true) => Reason::MovedPastLease(one, other),
            _ => Reason::Moved(one, other),
        })
    });
    swapped.into_iter().collect()
}

/// When something happens in the start, and when in the answer.
struct Moment<'s> {
    text: &'s str,
    is_expiry: bool,
    was: (Ms, usize),
    is: (Ms, usize),
}

/// An answer may replace a lock by another kind, and its faults by that kind's. Without a lock, there's none to fail.
fn dropped_lock_faults(case: &Case) -> Vec<Reason> {
    let own = case.answer.timeline;
    let mut unmatched: Vec<_> = lock_faults(&case.answer).collect();
    let mut reasons = Vec::new();
    for (step, lock, fault) in lock_faults(&case.start) {
        let same_name = used_locks(own).find(|used| own.cast.lock(*used).raw() == step.subject);
        let Some(successor) = same_name.or_else(|| used_locks(own).next()) else { continue };
        let kind = LockKind::of(successor, own);
        let is_other_kind = kind != LockKind::of(lock, case.start.timeline);
        let Some(wanted) = (if is_other_kind { kind.counterpart(fault) } else { Some(fault) })
        else {
            continue;
        };

        let place = unmatched.iter().position(|(_, own_lock, own_fault)| {
            own.whole(*own_lock) == successor && is_as_bad(*own_fault, wanted, is_other_kind)
        });
        if let Some(place) = place {
            unmatched.remove(place);
        } else {
            let line = format!("{} {}", own.cast.lock(successor), wanted.to_text());
            reasons.push(Reason::LockFaultDropped(step.text.clone(), line));
        }
    }
    reasons
}

fn lock_faults<'s>(story: &'s Story) -> impl Iterator<Item = (&'s Step<'s>, LockId, LockFault)> {
    story.steps.iter().filter_map(|step| match *step.statement {
        Statement::LockFault(lock, ..) => Some((step, lock, step.lock_fault()?)),
        _ => None,
    })
}

/// The locks that somebody asks for. The faults of any other would hit nobody.
fn used_locks(timeline: &Timeline) -> impl Iterator<Item = LockId> {
    timeline.lines.iter().filter_map(|line| match line.statement {
        Statement::Do(_, Action::Ask(ask)) if ask.kind == AskKind::Acquire => {
            Some(timeline.whole(ask.lock))
        }
        _ => None,
    })
}

/// How a lock service keeps its grants, which decides how it fails.
#[derive(Clone, Copy, PartialEq)]
enum LockKind {
    Replicated,
    Sequence,
    Consensus,
    Nodes,
}

impl LockKind {
    fn of(lock: LockId, timeline: &Timeline) -> Self {
        let lock = &timeline.locks[timeline.whole(lock).index()];
        match lock.tokens.value {
            _ if lock.nodes > 0 => Self::Nodes,
            TokenSource::Log(_) => Self::Consensus,
            TokenSource::Sequence { .. } => Self::Sequence,
            TokenSource::PerKey(_)
            | TokenSource::Global(_)
            | TokenSource::Uuid
            | TokenSource::ClientTime => Self::Replicated,
        }
    }

    /// What the loss of a server is for this kind.
    fn outage(self) -> LockFault {
        match self {
            Self::Replicated => LockFault::Failover { losing: Ms(1_000), renewing: false },
            Self::Sequence => LockFault::Restart,
            Self::Consensus => LockFault::Failover { losing: Ms::ZERO, renewing: false },
            Self::Nodes => LockFault::NodeCrash { node: 1, length: Ms(2_000), keeps_lock: false },
        }
    }

    /// What stands for a fault of another kind of lock. `None` if that does no harm by itself.
    fn counterpart(self, fault: LockFault) -> Option<LockFault> {
        match fault {
            LockFault::Snapshot | LockFault::Skip { .. } | LockFault::Heal => None,
            LockFault::Revoke => Some(fault),
            LockFault::Clock { by_ms } | LockFault::NodeClock { by_ms, .. }
                if self == Self::Nodes =>
            {
                Some(LockFault::NodeClock { node: 1, by_ms })
            }
            LockFault::Clock { by_ms } | LockFault::NodeClock { by_ms, .. } => {
                Some(LockFault::Clock { by_ms })
            }
            LockFault::Failover { .. }
            | LockFault::Restore { .. }
            | LockFault::Reset
            | LockFault::Restart
            | LockFault::Split
            | LockFault::NodeCrash { .. } => Some(self.outage()),
        }
    }
}

/// Whether a fault is the wanted one, apart from the settings that may repair it, such as `bump` and `keeps lock`.
fn is_as_bad(own: LockFault, wanted: LockFault, is_any_node: bool) -> bool {
    use LockFault::{Failover, NodeClock, NodeCrash, Restore};
    match (own, wanted) {
        (Failover { losing, .. }, Failover { losing: least, .. }) => losing >= least,
        (NodeCrash { node, .. }, NodeCrash { node: same, .. }) => is_any_node || node == same,
        (NodeClock { by_ms, .. }, NodeClock { by_ms: same, .. }) if is_any_node => by_ms == same,
        (Restore { .. }, Restore { .. }) => true,
        _ => own == wanted,
    }
}
