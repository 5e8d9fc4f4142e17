//! What an event is to a reader: something that is tried, and what comes of it.

use crate::paint::Canvas;
use fencelab::{
    ids::{ClientId, LockId, Value},
    lease::Denied,
    sim::{Event, EventKind, Request},
    time::Ms,
    timeline::ast::{Action, AskKind, Guarded, LockFault, Statement, StoreFault},
    token::Token,
};

/// What is tried, or what happens. It doesn't depend on the result.
#[derive(Clone, Copy, PartialEq)]
pub enum Attempt {
    Acquire,
    Wait,
    Turn,
    Mint,
    Renew,
    Release,
    /// It releases the lock that this other client holds.
    ReleaseOf(ClientId),
    Check,
    Raise,
    Read,
    ReadCache,
    Write(Value),
    Add(i64),
    Retry,
    Copy,
    Skip,
    HeldBack,
    Job,
    CutOff,
    Heal,
    Clock(i32),
    Expiry,
    /// A lease ends early, because a node has restarted without it.
    Forgotten,
    NoReply,
    /// A request to the lock service never arrives.
    RequestLost,
    Lock(LockFault),
    Store(StoreFault),
}

/// What comes of it.
#[derive(Clone, Copy, PartialEq)]
pub enum Reply {
    /// That's for the reader to work out.
    Open,
    Yes,
    No,
    Lost,
    /// There's no lock to delete.
    Nothing,
    Token(Token),
    Value(Option<Value>),
    /// It just happens, or its arrow shows the result.
    None,
}

/// `None` where bars and arrows tell it, or where it would give a question away.
pub fn of(canvas: &Canvas, event: &Event) -> Option<(Attempt, Reply)> {
    let (attempt, reply) = whole(canvas, event)?;
    if canvas.reveal.tells(event.id) {
        return Some((attempt, reply));
    }
    // That these happen at all depends on earlier answers.
    let is_of_job =
        matches!(action(canvas, event), Some(Action::Work(_))) && attempt != Attempt::Job;
    if is_of_job
        || matches!(
            attempt,
            Attempt::Turn
                | Attempt::Expiry
                | Attempt::Forgotten
                | Attempt::NoReply
                | Attempt::RequestLost
        )
    {
        return None;
    }
    Some(match attempt {
        Attempt::Wait => (Attempt::Acquire, Reply::Open),
        Attempt::ReleaseOf(_) => (Attempt::Release, Reply::Open),
        Attempt::Skip => match action(canvas, event)? {
            Action::CheckThenWrite(then) | Action::RenewThenWrite(then) => {
                (Attempt::Write(then.write.value), Reply::None)
            }
            _ => return None,
        },
        _ if reply == Reply::None => (attempt, reply),
        _ => (attempt, Reply::Open),
    })
}

fn whole(canvas: &Canvas, event: &Event) -> Option<(Attempt, Reply)> {
    use EventKind as Kind;
    Some(match event.kind {
        Kind::Granted { .. } if !has_waited(canvas, event) => (Attempt::Acquire, Reply::Yes),
        Kind::Granted { .. } | Kind::ToldWrongly { .. } => (Attempt::Turn, Reply::Yes),
        Kind::Queued { .. } => (Attempt::Wait, Reply::Yes),
        Kind::Denied { .. } => (Attempt::Acquire, Reply::No),
        Kind::Minted { token, .. } => (Attempt::Mint, Reply::Token(token)),
        Kind::MintDenied { .. } => (Attempt::Mint, Reply::No),
        Kind::Renewed { .. } => (Attempt::Renew, Reply::Yes),
        Kind::RenewDenied { .. } => (Attempt::Renew, Reply::No),
        Kind::Released { client, holder, .. } if client != holder => {
            (Attempt::ReleaseOf(holder), Reply::Yes)
        }
        Kind::Released { .. } => (Attempt::Release, Reply::Yes),
        Kind::ReleaseDenied { reason, .. }
            if reason != Denied::Unreachable && is_unchecked(canvas, event) =>
        {
            (Attempt::Release, Reply::Nothing)
        }
        Kind::ReleaseDenied { .. } => (Attempt::Release, Reply::No),
        Kind::Checked { holds, .. } => (Attempt::Check, if holds { Reply::Yes } else { Reply::No }),
        Kind::CheckUnanswered { .. } => (Attempt::Check, Reply::Lost),
        Kind::Raised { .. } | Kind::RaiseRejected { .. } => (Attempt::Raise, Reply::None),
        Kind::ReadServed { cached: true, value, .. } => (Attempt::ReadCache, Reply::Value(value)),
        Kind::ReadServed { value, .. } => (Attempt::Read, Reply::Value(value)),
        Kind::ReadRejected { .. } => (Attempt::Read, Reply::No),
        Kind::WriteSent { request, .. } => (write(canvas, event, &request), Reply::None),
        Kind::WriteSkipped { .. } | Kind::StepLost { .. } => (Attempt::Skip, Reply::None),
        Kind::HeldBack { .. } => (Attempt::HeldBack, Reply::None),
        Kind::AnswerLost { .. } if matches!(action(canvas, event), Some(Action::Ask(ask)) if ask.travel.lost) => {
            (Attempt::RequestLost, Reply::None)
        }
        Kind::ReplyLost { .. } | Kind::AnswerLost { .. } => (Attempt::NoReply, Reply::None),
        Kind::JobStarted { .. } => (Attempt::Job, Reply::Yes),
        Kind::JobSkipped { .. } => (Attempt::Job, Reply::No),
        Kind::LeaseExpired { lock, .. } if is_forgotten(canvas, lock, event.at) => {
            (Attempt::Forgotten, Reply::None)
        }
        Kind::LeaseExpired { .. } => (Attempt::Expiry, Reply::None),
        Kind::CutOff { .. } | Kind::StoreUnreachable { .. } => (Attempt::CutOff, Reply::None),
        Kind::Reconnected { .. } => (Attempt::Heal, Reply::None),
        Kind::ClockSet { by_ms, .. } => (Attempt::Clock(by_ms), Reply::None),
        Kind::LockFault { fault, .. } => (Attempt::Lock(fault), Reply::None),
        Kind::StoreFault { fault, .. } => (Attempt::Store(fault), Reply::None),
        Kind::PlaceLapsed { .. }
        | Kind::AskSent { .. }
        | Kind::GrantHeard { .. }
        | Kind::BeliefEnded { .. }
        | Kind::Paused { .. }
        | Kind::Resumed { .. }
        | Kind::Crashed { .. }
        | Kind::Restarted { .. }
        | Kind::NothingToRetry { .. }
        | Kind::InitialRow { .. }
        | Kind::WriteLost { .. }
        | Kind::WriteChecked { .. }
        | Kind::WriteAccepted { .. }
        | Kind::WriteReplayed { .. }
        | Kind::WriteRejected { .. }
        | Kind::WriteForwarded { .. }
        | Kind::JobEnded { .. } => return None,
    })
}

/// Whether a node of this lock comes back empty at this time.
fn is_forgotten(canvas: &Canvas, lock: LockId, at: Ms) -> bool {
    let has_nodes =
        canvas.story.timeline().locks.get(lock.index()).is_some_and(|spec| spec.nodes > 0);
    has_nodes
        && canvas.run.events.iter().any(|event| match event.kind {
            EventKind::LockFault {
                lock: own,
                fault: LockFault::NodeCrash { length, keeps_lock: false, .. },
            } => own == lock && event.at.plus(length) == at,
            _ => false,
        })
}

fn write(canvas: &Canvas, event: &Event, request: &Request) -> Attempt {
    match action(canvas, event) {
        _ if request.copy => Attempt::Copy,
        Some(Action::Retry(_)) => Attempt::Retry,
        // What it has read is a result.
        Some(
            Action::Write(write)
            | Action::CheckThenWrite(Guarded { write, .. })
            | Action::RenewThenWrite(Guarded { write, .. }),
        ) if write.adds && (request.adds || !canvas.reveal.tells(event.id)) => {
            Attempt::Add(write.value.number())
        }
        _ => Attempt::Write(request.value),
    }
}

fn action<'a>(canvas: &Canvas<'a>, event: &Event) -> Option<&'a Action> {
    let lines = &canvas.story.timeline().lines;
    let place = lines.binary_search_by_key(&event.line?, |line| line.number).ok()?;
    match &lines[place].statement {
        Statement::Do(_, action) => Some(action),
        _ => None,
    }
}

/// Whether the event's line deletes the lock, whoever holds it.
fn is_unchecked(canvas: &Canvas, event: &Event) -> bool {
    match action(canvas, event) {
        Some(Action::Ask(ask)) => ask.kind == AskKind::ReleaseUnchecked,
        Some(Action::Work(job)) => job.release == Some(true),
        _ => false,
    }
}

/// Whether the client of this grant was waiting in line.
fn has_waited(canvas: &Canvas, event: &Event) -> bool {
    if canvas.story.timeline().locks.iter().all(|lock| lock.queue.is_none()) {
        return false;
    }
    let earlier = canvas.run.events[..event.id.index()].iter().rfind(|earlier| {
        earlier.kind.client() == event.kind.client() && earlier.kind.place() == event.kind.place()
    });
    earlier.is_some_and(|earlier| matches!(earlier.kind, EventKind::Queued { .. }))
}
