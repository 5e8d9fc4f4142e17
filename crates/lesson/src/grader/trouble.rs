//! Finds the fault that a fix has left out. Any fix would hold without the fault that its claim fails by.

use super::{
    proof_steps::ProofSteps,
    step::{Mishaps, Step, What},
};
use fencelab::{
    ids::LockId,
    say,
    time::Ms,
    timeline::ast::{Action, LockFault, Statement, StoreFault, Timeline},
    token::TokenSource,
    wording::Lang,
};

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

/// Why the second text has less trouble than the first.
pub fn dropped_trouble(
    given: &ProofSteps,
    own: &ProofSteps,
    short_pauses: bool,
    lang: Lang,
) -> Option<String> {
    if let Some(why) = dropped_lock_fault(given, own, lang) {
        return Some(why);
    }
    let mut unmatched: Vec<&Step> = own.steps.iter().collect();
    for step in given.steps.iter().filter(|step| has_to_stay(step, given, own, short_pauses)) {
        let Some(place) = unmatched.iter().position(|other| is_kept_by(step, given, other, own))
        else {
            let text = &step.text;
            return Some(say!(lang,
                zh: "“{text}”被删掉、改动或挪走了。",
                en: "`{text}` was removed, changed or moved."));
        };
        unmatched.remove(place);
    }
    None
}

/// Whether a step is trouble that the search wouldn't add, and that can still happen with the fix.
fn has_to_stay(step: &Step, given: &ProofSteps, own: &ProofSteps, short_pauses: bool) -> bool {
    let is_write = |what: &What| matches!(what, What::Write(_));
    match given.statement(step) {
        Statement::ClientFault(..) => true,
        Statement::StoreFault(_, fault) => {
            !matches!(fault, StoreFault::Slow { .. })
                && own.timeline.cast.stores.contains(&step.subject)
        }
        Statement::Do(_, Action::Pause(_)) => short_pauses && given.is_program,
        // A fix may spell its second attempt out.
        Statement::Do(_, Action::Retry(_)) => {
            own.count(&step.subject, is_write) <= given.count(&step.subject, is_write)
        }
        Statement::Do(_, Action::Ask(_)) if own.used_locks().next().is_none() => false,
        Statement::Do(..) => mishaps_for(step, own) != Mishaps::default(),
        Statement::LockFault(..)
        | Statement::LeaseExpires(_)
        | Statement::Resumes(_)
        | Statement::Restarts(_) => false,
    }
}

fn mishaps_for(step: &Step, own: &ProofSteps) -> Mishaps {
    if own.is_program { step.mishaps.without_delay() } else { step.mishaps }
}

fn is_kept_by(step: &Step, given: &ProofSteps, other: &Step, own: &ProofSteps) -> bool {
    if !step.is_done_by(other) || !mishaps_for(step, own).are_kept_by(other.mishaps) {
        return false;
    }
    if !matches!(given.statement(step), Statement::ClientFault(..)) {
        return true;
    }
    // The search keeps each client's order, so a crash after the last write is another crash.
    let is_work = |what: &What| matches!(what, What::Write(_) | What::Job(..));
    let is_acquire = |what: &What| *what == What::Acquire;
    let has_lock = |text: &ProofSteps, step| text.count_before(step, is_acquire) > 0;
    given.count_before(step, is_work) == own.count_before(other, is_work)
        && (has_lock(own, other)
            || !has_lock(given, step)
            || own.count(&step.subject, is_acquire) == 0)
}

/// A fix may replace a lock by another kind, and its faults by that kind's. Without a lock, there's none to fail.
fn dropped_lock_fault(given: &ProofSteps, own: &ProofSteps, lang: Lang) -> Option<String> {
    let mut unmatched: Vec<_> = lock_faults(own).collect();
    for (step, lock, fault) in lock_faults(given) {
        let same_name =
            own.used_locks().find(|used| own.timeline.cast.lock(*used).raw() == step.subject);
        let successor = same_name.or_else(|| own.used_locks().next())?;
        let kind = LockKind::of(successor, own.timeline);
        let is_other_kind = kind != LockKind::of(lock, given.timeline);
        let Some(wanted) = (if is_other_kind { kind.counterpart(fault) } else { Some(fault) })
        else {
            continue;
        };

        let fits = |(_, own_lock, own_fault): &(&Step, LockId, LockFault)| {
            own.timeline.whole(*own_lock) == successor
                && is_as_bad(*own_fault, wanted, is_other_kind)
        };
        let Some(place) = unmatched.iter().position(fits) else {
            let text = &step.text;
            let line = format!("{} {}", own.timeline.cast.lock(successor), wanted.to_text());
            let in_a_program = if own.is_program {
                say!(lang, zh: "改用时间线，再", en: "use a timeline, and ")
            } else {
                String::new()
            };
            return Some(say!(lang,
                zh: "原来的“{text}”在这里没有对应的故障：请{in_a_program}加一行`{line}`。",
                en: "Nothing here stands for the claim's `{text}`: {in_a_program}add a line `{line}`."));
        };
        unmatched.remove(place);
    }
    None
}

fn lock_faults<'t>(text: &'t ProofSteps) -> impl Iterator<Item = (&'t Step, LockId, LockFault)> {
    text.steps.iter().filter_map(|step| match *text.statement(step) {
        Statement::LockFault(lock, fault, _) => Some((step, lock, fault)),
        _ => None,
    })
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
