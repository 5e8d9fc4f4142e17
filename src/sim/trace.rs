//! The trace of a run: every event with its time, place, causes and changes.

use super::request::Request;
use crate::{
    client::Belief,
    ids::{ClientId, LockId, RowId, StoreId, TaskId, Value},
    lease::{Denied, Grant},
    store::{Reason, Row},
    time::Ms,
    timeline::ast::{AskKind, LockFault, StoreFault},
    token::Token,
};

/// Index of an event in the trace, from 0. Causes always have lower numbers.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize, serde::Deserialize))]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct EventId(pub u32);

impl EventId {
    /// As an index into [`crate::Run::events`].
    #[must_use]
    pub fn index(self) -> usize {
        self.0 as usize
    }
}

/// One event.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub struct Event {
    /// Its index in the trace.
    pub id: EventId,
    /// When it happened, in true time.
    pub at: Ms,
    /// The line of the text (from 0) that caused it. For a lease that expires or a client that
    /// resumes: the line that waits for it, if any.
    pub line: Option<u32>,
    /// What happened.
    #[cfg_attr(feature = "serde", serde(flatten))]
    pub kind: EventKind,
    /// What had to happen before it: the previous event of the same client, the request behind a
    /// reply, the grant behind an expiry.
    pub causes: Vec<EventId>,
    /// What it changed.
    pub changes: Vec<Change>,
}

impl Event {
    /// Whether a store keeps the token that it was told, or shown with a read, as its watermark.
    #[must_use]
    pub fn is_noted(&self) -> bool {
        let (EventKind::Raised { token, .. } | EventKind::ReadServed { token: Some(token), .. }) =
            self.kind
        else {
            return false;
        };
        let is_kept = |change: &Change| matches!(change, Change::Row { state, .. } if state.watermark == Some(token));
        self.changes.iter().any(is_kept)
    }
}

/// Where an event happens: its lane in the picture.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "serde", serde(rename_all = "kebab-case", tag = "kind", content = "id"))]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Place {
    /// At the lock service.
    Lock(LockId),
    /// At a client.
    Client(ClientId),
    /// At a store.
    Store(StoreId),
}

/// The kinds of events.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(
    feature = "serde",
    serde(rename_all = "kebab-case", rename_all_fields = "camelCase", tag = "kind")
)]
#[expect(
    missing_docs,
    reason = "the fields are the ids and values that the variant's sentence names"
)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum EventKind {
    /// The lock service granted the lock, with a token.
    Granted { client: ClientId, lock: LockId, grant: Grant },
    /// The lock service told a client that it holds the lock, but the client had lost its place in
    /// the queue.
    ToldWrongly { client: ClientId, lock: LockId, grant: Grant },
    /// The lock service denied the lock.
    Denied { client: ClientId, lock: LockId, reason: Denied },
    /// The client was queued, with a token if it got one on joining.
    Queued { client: ClientId, lock: LockId, token: Option<Token> },
    /// The client was silent for too long, and lost its place in the queue.
    PlaceLapsed { client: ClientId, lock: LockId },
    /// A token was minted for the client, separately from a grant.
    Minted { client: ClientId, lock: LockId, token: Token },
    /// No token was minted.
    MintDenied { client: ClientId, lock: LockId, reason: Denied },
    /// The lock service renewed the holder's lease.
    Renewed { client: ClientId, lock: LockId, grant: Grant },
    /// The renewal was denied.
    RenewDenied { client: ClientId, lock: LockId, reason: Denied },
    /// The client released the lock. If another client was its holder, that one doesn't know.
    Released { client: ClientId, lock: LockId, holder: ClientId },
    /// The release was denied: the client doesn't hold the lock, or can't reach it.
    ReleaseDenied { client: ClientId, lock: LockId, reason: Denied },
    /// The client asked whether it still holds the lock. The reply is true at this moment only.
    Checked { client: ClientId, lock: LockId, holds: bool },
    /// The client asked whether it still holds the lock, and got no reply.
    CheckUnanswered { client: ClientId, lock: LockId },
    /// The client asked to acquire, renew or release the lock. The request takes a while.
    AskSent { client: ClientId, lock: LockId, ask: AskKind, arrives_at: Ms },
    /// The lock service granted or renewed the lock earlier, and the client hears of it now.
    GrantHeard { client: ClientId, lock: LockId },
    /// The client gets no answer from the lock service. It can't tell whether its request arrived.
    AnswerLost { client: ClientId, lock: LockId },
    /// The lease expired at the lock service. Nobody tells the client.
    LeaseExpired { client: ClientId, lock: LockId, token: Option<Token> },
    /// The client stopped believing that it holds the lock: it was `told`, or its own clock says
    /// so.
    BeliefEnded { client: ClientId, lock: LockId, told: bool },
    /// The client is paused until then.
    Paused { client: ClientId, until: Ms },
    /// The client resumed, and doesn't know that it was paused.
    Resumed { client: ClientId },
    /// The client crashed and forgot everything, except perhaps its token.
    Crashed { client: ClientId, until: Ms, keeps_token: bool },
    /// The client restarted.
    Restarted { client: ClientId },
    /// The client can't reach this lock or store; if neither is named, it can't reach any.
    CutOff { client: ClientId, lock: Option<LockId>, store: Option<StoreId> },
    /// The client can reach everything again.
    Reconnected { client: ClientId },
    /// The client's clock was changed.
    ClockSet { client: ClientId, by_ms: i32 },
    /// The client was told to retry its last write, but has none.
    NothingToRetry { client: ClientId },
    /// The row has this value from the start.
    InitialRow { store: StoreId, row: RowId, value: Value },
    /// A client sent a write.
    WriteSent { request: Request, arrives_at: Ms },
    /// A write was lost on its way.
    WriteLost { request: Request },
    /// A partition keeps the client's request until it heals: this write, or a request to the lock
    /// service.
    HeldBack { client: ClientId, request: Option<Request> },
    /// The store checked the write and let it pass. It writes later, without another check.
    WriteChecked { request: Request },
    /// The store accepted the write.
    WriteAccepted { request: Request },
    /// The store already knew the write, and replied with the recorded result.
    WriteReplayed { request: Request },
    /// The store rejected the write.
    WriteRejected { request: Request, reason: Reason },
    /// The store `from` forwarded the write.
    WriteForwarded { from: StoreId, request: Request, arrives_at: Ms },
    /// The store's reply didn't reach the client.
    ReplyLost { request: Request },
    /// The client didn't write, because the check before the write said no.
    WriteSkipped {
        client: ClientId,
        lock: LockId,
        store: StoreId,
        row: RowId,
        task: Option<TaskId>,
    },
    /// The client didn't do what a line says, because it had crashed. If the line writes, this is
    /// where.
    StepLost { client: ClientId, store: Option<StoreId>, row: Option<RowId>, task: Option<TaskId> },
    /// The client started a job, guarded by the lock. It's done by then, unless the client is paused
    /// or crashes.
    JobStarted { client: ClientId, lock: Option<LockId>, task: Option<TaskId>, until: Ms },
    /// The client finished a job, or stopped it because it no longer held the lock. Its first cause
    /// is the event that started it.
    JobEnded { client: ClientId, task: Option<TaskId>, finished: bool },
    /// The client didn't start a job, because it wasn't granted the lock.
    JobSkipped { client: ClientId, lock: LockId, task: Option<TaskId> },
    /// The client told a store its token.
    Raised { client: ClientId, lock: LockId, store: StoreId, row: RowId, token: Token },
    /// The store rejected the token: it has seen a newer one, or the client sent none.
    RaiseRejected { client: ClientId, lock: LockId, store: StoreId, row: RowId, reason: Reason },
    /// The client couldn't reach the store.
    StoreUnreachable { client: ClientId, store: StoreId, row: RowId },
    /// The client read a row: its value, and the write that left it there. A fenced read shows the
    /// client's token.
    ReadServed {
        client: ClientId,
        lock: LockId,
        token: Option<Token>,
        store: StoreId,
        row: RowId,
        value: Option<Value>,
        write: u32,
        cached: bool,
    },
    /// The store rejected the read.
    ReadRejected { client: ClientId, lock: LockId, store: StoreId, row: RowId, reason: Reason },
    /// A fault of a lock.
    LockFault { lock: LockId, fault: LockFault },
    /// A fault of a store.
    StoreFault { store: StoreId, fault: StoreFault },
}

impl EventKind {
    /// Where it happens.
    #[must_use]
    pub fn place(&self) -> Place {
        match *self {
            // A request that never reached the lock service happened at the client.
            Self::Denied { client, reason: Denied::Unreachable, .. }
            | Self::MintDenied { client, reason: Denied::Unreachable, .. }
            | Self::RenewDenied { client, reason: Denied::Unreachable, .. }
            | Self::ReleaseDenied { client, reason: Denied::Unreachable, .. } => {
                Place::Client(client)
            }
            Self::Granted { lock, .. }
            | Self::ToldWrongly { lock, .. }
            | Self::Denied { lock, .. }
            | Self::Queued { lock, .. }
            | Self::PlaceLapsed { lock, .. }
            | Self::Minted { lock, .. }
            | Self::MintDenied { lock, .. }
            | Self::Renewed { lock, .. }
            | Self::RenewDenied { lock, .. }
            | Self::Released { lock, .. }
            | Self::ReleaseDenied { lock, .. }
            | Self::Checked { lock, .. }
            | Self::LeaseExpired { lock, .. }
            | Self::LockFault { lock, .. } => Place::Lock(lock),
            Self::CheckUnanswered { client, .. }
            | Self::AnswerLost { client, .. }
            | Self::AskSent { client, .. }
            | Self::HeldBack { client, .. }
            | Self::GrantHeard { client, .. }
            | Self::BeliefEnded { client, .. }
            | Self::Paused { client, .. }
            | Self::Resumed { client }
            | Self::Crashed { client, .. }
            | Self::Restarted { client }
            | Self::CutOff { client, .. }
            | Self::NothingToRetry { client }
            | Self::Reconnected { client }
            | Self::ClockSet { client, .. }
            | Self::WriteSkipped { client, .. }
            | Self::StepLost { client, .. }
            | Self::JobStarted { client, .. }
            | Self::JobEnded { client, .. }
            | Self::JobSkipped { client, .. }
            | Self::StoreUnreachable { client, .. }
            | Self::ReadServed { client, cached: true, .. } => Place::Client(client),
            Self::WriteSent { request, .. }
            | Self::WriteLost { request }
            | Self::ReplyLost { request } => Place::Client(request.client),
            Self::WriteChecked { request }
            | Self::WriteAccepted { request }
            | Self::WriteReplayed { request }
            | Self::WriteRejected { request, .. } => Place::Store(request.store),
            Self::InitialRow { store, .. }
            | Self::WriteForwarded { from: store, .. }
            | Self::Raised { store, .. }
            | Self::RaiseRejected { store, .. }
            | Self::ReadServed { store, .. }
            | Self::ReadRejected { store, .. }
            | Self::StoreFault { store, .. } => Place::Store(store),
        }
    }

    /// The row that it's about, if any.
    #[must_use]
    pub fn row(&self) -> Option<RowId> {
        match *self {
            Self::WriteChecked { request }
            | Self::WriteAccepted { request }
            | Self::WriteReplayed { request }
            | Self::WriteRejected { request, .. }
            | Self::WriteForwarded { request, .. } => Some(request.row),
            Self::InitialRow { row, .. }
            | Self::Raised { row, .. }
            | Self::RaiseRejected { row, .. }
            | Self::ReadServed { row, .. }
            | Self::ReadRejected { row, .. } => Some(row),
            Self::StoreFault { fault: StoreFault::Collect { row }, .. } => row,
            Self::StoreFault { fault: StoreFault::Delete { row }, .. } => Some(row),
            _ => None,
        }
    }

    /// The client that it's about, if any.
    #[must_use]
    pub fn client(&self) -> Option<ClientId> {
        match *self {
            Self::Granted { client, .. }
            | Self::ToldWrongly { client, .. }
            | Self::Denied { client, .. }
            | Self::Queued { client, .. }
            | Self::PlaceLapsed { client, .. }
            | Self::Minted { client, .. }
            | Self::MintDenied { client, .. }
            | Self::Renewed { client, .. }
            | Self::RenewDenied { client, .. }
            | Self::Released { client, .. }
            | Self::ReleaseDenied { client, .. }
            | Self::Checked { client, .. }
            | Self::CheckUnanswered { client, .. }
            | Self::AnswerLost { client, .. }
            | Self::AskSent { client, .. }
            | Self::HeldBack { client, .. }
            | Self::GrantHeard { client, .. }
            | Self::LeaseExpired { client, .. }
            | Self::BeliefEnded { client, .. }
            | Self::Paused { client, .. }
            | Self::Resumed { client }
            | Self::Crashed { client, .. }
            | Self::Restarted { client }
            | Self::CutOff { client, .. }
            | Self::NothingToRetry { client }
            | Self::Reconnected { client }
            | Self::ClockSet { client, .. }
            | Self::WriteSkipped { client, .. }
            | Self::StepLost { client, .. }
            | Self::JobStarted { client, .. }
            | Self::JobEnded { client, .. }
            | Self::JobSkipped { client, .. }
            | Self::Raised { client, .. }
            | Self::RaiseRejected { client, .. }
            | Self::StoreUnreachable { client, .. }
            | Self::ReadServed { client, .. }
            | Self::ReadRejected { client, .. } => Some(client),
            _ => self.request().map(|request| request.client),
        }
    }

    /// The write that it's about, if any.
    #[must_use]
    pub fn request(&self) -> Option<&Request> {
        match self {
            Self::WriteSent { request, .. }
            | Self::WriteLost { request }
            | Self::WriteChecked { request }
            | Self::WriteAccepted { request }
            | Self::WriteReplayed { request }
            | Self::WriteRejected { request, .. }
            | Self::WriteForwarded { request, .. }
            | Self::ReplyLost { request } => Some(request),
            Self::HeldBack { request, .. } => request.as_ref(),
            _ => None,
        }
    }

    /// The token that it's about, if any.
    #[must_use]
    pub fn token(&self) -> Option<Token> {
        match *self {
            Self::Granted { grant, .. }
            | Self::ToldWrongly { grant, .. }
            | Self::Renewed { grant, .. } => grant.token,
            Self::Minted { token, .. } | Self::Raised { token, .. } => Some(token),
            Self::Queued { token, .. }
            | Self::LeaseExpired { token, .. }
            | Self::ReadServed { token, .. } => token,
            _ => self.request().and_then(|request| request.token),
        }
    }

    /// When the lease, pause, crash, job or request that starts here ends.
    #[must_use]
    pub fn until(&self) -> Option<Ms> {
        match *self {
            Self::Granted { grant, .. }
            | Self::ToldWrongly { grant, .. }
            | Self::Renewed { grant, .. } => Some(grant.expires_at),
            Self::Paused { until, .. }
            | Self::Crashed { until, .. }
            | Self::JobStarted { until, .. } => Some(until),
            Self::WriteSent { arrives_at, .. }
            | Self::WriteForwarded { arrives_at, .. }
            | Self::AskSent { arrives_at, .. } => Some(arrives_at),
            _ => None,
        }
    }

    /// Why the lock service denied something, if it did.
    #[must_use]
    pub fn denied(&self) -> Option<Denied> {
        match *self {
            Self::Denied { reason, .. }
            | Self::MintDenied { reason, .. }
            | Self::RenewDenied { reason, .. }
            | Self::ReleaseDenied { reason, .. } => Some(reason),
            _ => None,
        }
    }

    /// Why a store rejected something, if it did.
    #[must_use]
    pub fn rejected(&self) -> Option<Reason> {
        match *self {
            Self::WriteRejected { reason, .. }
            | Self::RaiseRejected { reason, .. }
            | Self::ReadRejected { reason, .. } => Some(reason),
            _ => None,
        }
    }
}

/// A piece of state that an event changed, with its new value.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(
    feature = "serde",
    serde(rename_all = "kebab-case", rename_all_fields = "camelCase", tag = "kind")
)]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum Change {
    /// The client was paused, crashed, or runs again.
    Pause {
        /// Which client.
        client: ClientId,
        /// Until when; `None` if it runs.
        until: Option<Ms>,
        /// The client crashed. Otherwise, it's paused.
        crashed: bool,
    },
    /// The client forgot everything that it believed.
    Forgot {
        /// Which client.
        client: ClientId,
    },
    /// What the client believes about a lock.
    Belief {
        /// Which client.
        client: ClientId,
        /// Of which lock.
        lock: LockId,
        /// What it believes.
        belief: Belief,
    },
    /// The lock's valid grant, if there is one.
    Lock {
        /// Which lock.
        lock: LockId,
        /// Its grant.
        grant: Option<Grant>,
    },
    /// A row of a store.
    Row {
        /// Which store.
        store: StoreId,
        /// Which row.
        row: RowId,
        /// What it holds.
        state: Row,
        /// All rows of the store share this watermark.
        shared: bool,
    },
}
