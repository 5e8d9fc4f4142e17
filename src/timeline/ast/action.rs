//! The actions of a client.

use crate::{
    ids::{KeyId, LockId, RowId, StoreId, TaskId, Value},
    time::Ms,
    timeline::words::Spanned,
    token::Token,
};

/// A client's action. If the client is paused, the action waits.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Action {
    /// `acquire`, `renew L`, `release L delay 2s`
    Ask(Ask),
    /// `mint`, `mint L`: asks for a token, separately from any grant.
    Mint(LockId),
    /// `check`, `check L`: asks the lock service whether the client still holds the lock.
    Check(LockId),
    /// `raise`, `raise S`: raises a store's watermark to the client's token, without writing.
    Raise {
        /// The lock whose token is sent.
        lock: LockId,
        /// The store it is sent to.
        store: StoreId,
        /// The row whose watermark is raised.
        row: RowId,
        /// `with token 40`: it sends this token in place of its own.
        token: Option<Token>,
    },
    /// `pause 30s`: pauses the client. Its clock keeps running.
    Pause(Spanned<Ms>),
    /// `work 40s`, with its options: does a job in the background.
    Work(Job),
    /// `write "x"`, with its options.
    Write(Write),
    /// `check then write "x" after 2s`: asks the lock service whether it still holds the lock, then
    /// writes.
    CheckThenWrite(Guarded),
    /// `renew then write "x" after 2s`: renews, then writes.
    RenewThenWrite(Guarded),
    /// `retry`: sends its last write again, unchanged.
    Retry(Travel),
    /// `read S`, `read S fenced`, `read S from cache`
    Read {
        /// The store to read from.
        store: StoreId,
        /// The row to read.
        row: RowId,
        /// The lock whose token it sends.
        lock: LockId,
        /// How it reads.
        how: ReadHow,
    },
}

impl Action {
    /// Whether it has `lease 5s`, or is a raise `with token 40`. The explorer's model knows only the lock's lease and
    /// the client's own token.
    pub(crate) fn names_lease_or_raised_token(&self) -> bool {
        matches!(self, Self::Ask(Ask { lease: Some(_), .. }) | Self::Raise { token: Some(_), .. })
    }
}

/// A job that takes some time. Its client does everything else meanwhile.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Job {
    /// How long it takes, without pauses.
    pub length: Spanned<Ms>,
    /// `task daily`: its name. Jobs with one name are the same job.
    pub task: Option<TaskId>,
    /// The lock that guards it; `None` if the timeline has no lock.
    pub lock: Option<LockId>,
    /// `renewing every 10s`: how often the client renews the lock meanwhile.
    pub renewing: Option<Spanned<Ms>>,
    /// `while held`: the client stops the job when it no longer believes that it holds the lock.
    pub while_held: bool,
    /// `then release`: the client releases the lock when the job is done. With `unchecked`, it
    /// holds `true`: whoever has the lock by then.
    pub release: Option<bool>,
}

/// A request to the lock service, and its options.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Ask {
    /// What the client asks for.
    pub kind: AskKind,
    /// The lock it's about.
    pub lock: LockId,
    /// `lease 5s`: how long this grant or renewal lasts, if not as long as the lock says.
    pub lease: Option<Spanned<Ms>>,
    /// Delays and faults on its way.
    pub travel: Travel,
    /// `reply delay 2s`: how long the answer takes to arrive.
    pub reply_delay: Option<Spanned<Ms>>,
}

impl Ask {
    /// A request that is answered at once.
    #[must_use]
    pub fn new(kind: AskKind, lock: LockId) -> Self {
        Self { kind, lock, lease: None, travel: Travel::default(), reply_delay: None }
    }
}

/// What a client asks the lock service for.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "serde", serde(rename_all = "kebab-case"))]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS))]
pub enum AskKind {
    /// `acquire`
    Acquire,
    /// `renew`
    Renew,
    /// `release`
    Release,
    /// `release unchecked`: whoever holds the lock, the lock service doesn't check (a plain `DEL` in
    /// Redis).
    ReleaseUnchecked,
}

/// How a client reads.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ReadHow {
    /// It asks the store, which answers every client.
    Plain,
    /// `fenced`: it sends its token, and the store rejects a stale one.
    Fenced,
    /// `from cache`: it uses its cached copy and doesn't ask the store.
    Cache,
}

/// A write and its options.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Write {
    /// The value to write.
    pub value: Value,
    /// `-1`, `+5`: the value is added to what is there.
    pub adds: bool,
    /// `min 0`: the store rejects the write if the row would hold less.
    pub min: Option<u32>,
    /// The store to write to.
    pub store: StoreId,
    /// The row to write to.
    pub row: RowId,
    /// The lock it's made under: the write carries the client's token of that lock.
    pub lock: LockId,
    /// Which token it carries.
    pub token: TokenChoice,
    /// `operation 3`
    pub operation: Option<u32>,
    /// `key "pay-1"`
    pub key: Option<KeyId>,
    /// `from read`: the value is based on what the client read before. The client adds by itself.
    pub from_read: bool,
    /// `task T`: it belongs to a task, together with other writes.
    pub task: Option<TaskId>,
    /// `undoing`: it undoes what the task wrote there before.
    pub undoing: bool,
    /// Delays and faults on its way.
    pub travel: Travel,
}

impl Write {
    /// A write without options, as `-> storage accepts` implies it.
    pub(crate) fn plain(value: Value, store: StoreId, lock: LockId) -> Self {
        Self {
            value,
            adds: false,
            min: None,
            store,
            row: RowId(0),
            lock,
            token: TokenChoice::Own,
            operation: None,
            key: None,
            from_read: false,
            task: None,
            undoing: false,
            travel: Travel::default(),
        }
    }
}

/// Delays and faults of a request and its reply.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Travel {
    /// `delay 2s`: how long the request takes to arrive.
    pub delay: Option<Spanned<Ms>>,
    /// `lost`: it never arrives.
    pub lost: bool,
    /// `reply lost`: the client never gets the reply.
    pub reply_lost: bool,
    /// `copy after 2s`: a second copy arrives this much later.
    pub copy: Option<Spanned<Ms>>,
}

/// A request to the lock service, and a write that's only sent if the answer is yes.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Guarded {
    /// `after 2s`: time between the answer and the write.
    pub gap: Option<Spanned<Ms>>,
    /// The write.
    pub write: Write,
}

/// Which token a write carries.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TokenChoice {
    /// The token of the client's latest grant.
    Own,
    /// `with token 40`: this one.
    Given(Token),
    /// `without token`.
    Absent,
}
