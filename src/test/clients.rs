//! The lock client and the store client that each worker gets. They only convert values.

use super::session::{Connection, Values, lock};
use crate::{
    facade::{Lease, LockError, StoreRequest, Versioned, Written},
    pauses::{Call, Reply, WriteCall},
    store::Reason,
    token::Token,
};
use core::time::Duration;
use std::{
    error::Error,
    fmt,
    sync::{Arc, Mutex},
};

/// What a worker gets. Clone a client to give it to a task, such as a heartbeat.
#[derive(Clone)]
pub struct Worker<V> {
    /// The worker's name.
    pub name: String,
    /// Its client of the lock service.
    pub locks: LockClient,
    /// Its client of the store.
    pub store: StoreClient<V>,
}

impl<V> Worker<V> {
    pub(super) fn new(name: String, connection: Connection, values: Arc<Mutex<Values<V>>>) -> Self {
        let store = StoreClient { connection: connection.clone(), values, is_blind: false };
        Self { name, locks: LockClient(connection), store }
    }
}

/// A worker's client of a [`LockService`](crate::LockService), which documents the calls and their errors. Each lock
/// counts its tokens from 1, and a lease's times count from the start of the run.
#[derive(Clone)]
pub struct LockClient(Connection);

impl LockClient {
    /// Asks for a lock once, with a lease of 10 seconds.
    #[track_caller]
    pub fn acquire(
        &self,
        lock: &str,
    ) -> impl Future<Output = Result<Lease, LockError>> + Send + use<> {
        self.ask(lock, Call::Acquire { lease: None })
    }

    /// Asks for a lock once, with a lease of up to 8 hours, or [for ever](Lease::FOREVER).
    #[track_caller]
    pub fn acquire_for(
        &self,
        lock: &str,
        lease: Duration,
    ) -> impl Future<Output = Result<Lease, LockError>> + Send + use<> {
        self.ask(lock, Call::Acquire { lease: Some(lease) })
    }

    /// Extends a lease to its full length from now.
    #[track_caller]
    pub fn renew(
        &self,
        lease: &Lease,
    ) -> impl Future<Output = Result<Lease, LockError>> + Send + use<> {
        self.ask(&lease.lock, Call::Renew { grant: lease.number, lease: None })
    }

    /// Renews a lease so that it ends this long from now.
    #[track_caller]
    pub fn renew_for(
        &self,
        lease: &Lease,
        length: Duration,
    ) -> impl Future<Output = Result<Lease, LockError>> + Send + use<> {
        self.ask(&lease.lock, Call::Renew { grant: lease.number, lease: Some(length) })
    }

    /// Asks whether a lease is still valid.
    #[track_caller]
    pub fn check(
        &self,
        lease: &Lease,
    ) -> impl Future<Output = Result<Lease, LockError>> + Send + use<> {
        self.ask(&lease.lock, Call::Check { grant: lease.number })
    }

    /// Ends a lease, unless it has already ended.
    #[track_caller]
    pub fn release(
        &self,
        lease: &Lease,
    ) -> impl Future<Output = Result<(), LockError>> + Send + use<> {
        let released = self.ask(&lease.lock, Call::Release { grant: lease.number });
        async { released.await.map(drop) }
    }

    /// Frees a lock whoever holds it, like a plain `DEL` in Redis.
    #[track_caller]
    pub fn release_unchecked(
        &self,
        lock: &str,
    ) -> impl Future<Output = Result<(), LockError>> + Send + use<> {
        let released = self.ask(lock, Call::ReleaseUnchecked);
        async { released.await.map(drop) }
    }

    /// Takes the next token of a lock's counter apart from any grant, like `INCR` in Redis.
    #[track_caller]
    pub fn mint(&self, lock: &str) -> impl Future<Output = Token> + Send + use<> {
        let reply = self.0.send(lock, Call::Mint);
        async {
            match reply.await {
                Reply::Token(token) => token,
                other => wrong_reply(&other),
            }
        }
    }

    #[track_caller]
    fn ask(
        &self,
        lock: &str,
        call: Call,
    ) -> impl Future<Output = Result<Lease, LockError>> + Send + use<> {
        let reply = self.0.send(lock, call);
        async {
            match reply.await {
                Reply::Lease(lease) => Ok(lease),
                Reply::Denied(error) => Err(error),
                other => wrong_reply(&other),
            }
        }
    }
}

/// Why a write didn't succeed, as far as its worker knows.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum WriteError {
    /// The store rejected the write.
    Rejected(Reason),
    /// The reply got lost, as with a timeout. This needs [`Fault::LostReply`](super::Fault::LostReply).
    NoReply,
}

impl fmt::Display for WriteError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Rejected(reason) => reason.fmt(f),
            Self::NoReply => {
                f.write_str("the store's reply got lost, so the write may have been applied")
            }
        }
    }
}

impl Error for WriteError {}

/// A worker's client of a [`Store`](crate::Store), which documents the calls and their errors.
#[derive(Clone)]
pub struct StoreClient<V> {
    connection: Connection,
    values: Arc<Mutex<Values<V>>>,
    is_blind: bool,
}

impl<V: Clone + PartialEq + Send> StoreClient<V> {
    /// A client whose writes depend on no read. Otherwise, a write to a row that the worker has read is taken to be
    /// computed from that read, so it loses whatever was written in between.
    #[must_use]
    pub fn blind(&self) -> Self {
        Self { is_blind: true, ..self.clone() }
    }

    /// Reads a row.
    #[track_caller]
    pub fn get(&self, row: &str) -> impl Future<Output = Option<V>> + Send + use<V> {
        let read = self.get_versioned(row);
        async { read.await.value }
    }

    /// Reads a row with its version, for [`write_if_unchanged`](Self::write_if_unchanged).
    #[track_caller]
    pub fn get_versioned(&self, row: &str) -> impl Future<Output = Versioned<V>> + Send + use<V> {
        let reply = self.connection.send(row, Call::Read);
        let values = Arc::clone(&self.values);
        async move {
            match reply.await {
                Reply::Row(Versioned { value, version }) => {
                    Versioned { value: value.map(|id| lock(&values).get(id)), version }
                }
                other => wrong_reply(&other),
            }
        }
    }

    /// The value that was written with an idempotency key.
    #[track_caller]
    pub fn recorded(&self, key: &str) -> impl Future<Output = Option<V>> + Send + use<V> {
        let reply = self.connection.send(key, Call::Recorded);
        let values = Arc::clone(&self.values);
        async move {
            match reply.await {
                Reply::Recorded(value) => value.map(|id| lock(&values).get(id)),
                other => wrong_reply(&other),
            }
        }
    }

    /// Raises a row's watermark, so that lower tokens are rejected from now on.
    #[track_caller]
    pub fn raise(
        &self,
        row: &str,
        token: Token,
    ) -> impl Future<Output = Result<(), Reason>> + Send + use<V> {
        let reply = self.connection.send(row, Call::Raise { token });
        async {
            match reply.await {
                Reply::Raised => Ok(()),
                Reply::Rejected(reason) => Err(reason),
                other => wrong_reply(&other),
            }
        }
    }

    /// Writes with a token. For a write without one, pass `None`.
    #[track_caller]
    pub fn write<T: Into<Option<Token>>>(
        &self,
        row: &str,
        value: V,
        token: T,
    ) -> impl Future<Output = Result<(), WriteError>> + Send + use<V, T> {
        let written = self.submit(&StoreRequest::new(row, token.into()), value);
        async { written.await.map(drop) }
    }

    /// Writes with a token, or `None`, and an idempotency key.
    #[track_caller]
    pub fn write_with_key<T: Into<Option<Token>>>(
        &self,
        row: &str,
        value: V,
        token: T,
        key: &str,
    ) -> impl Future<Output = Result<Written<V>, WriteError>> + Send + use<V, T> {
        self.submit(&StoreRequest { key: Some(key), ..StoreRequest::new(row, token.into()) }, value)
    }

    /// Writes if the row is still as it was read: a compare-and-set.
    #[track_caller]
    pub fn write_if_unchanged(
        &self,
        row: &str,
        value: V,
        read: &Versioned<V>,
    ) -> impl Future<Output = Result<(), WriteError>> + Send + use<V> {
        let written =
            self.submit(&StoreRequest { read: Some(read), ..StoreRequest::new(row, None) }, value);
        async { written.await.map(drop) }
    }

    /// Writes, with all that a request can name, such as an operation number.
    #[track_caller]
    pub fn submit(
        &self,
        request: &StoreRequest<'_, V>,
        value: V,
    ) -> impl Future<Output = Result<Written<V>, WriteError>> + Send + use<V> {
        let id = |value: &V| lock(&self.values).id(value);
        let write = WriteCall {
            value: id(&value),
            token: request.token,
            operation: request.operation,
            key: request.key.map(str::to_owned),
            read: request.read.map(|read| Versioned {
                value: read.value.as_ref().map(id),
                version: read.version,
            }),
            is_blind: self.is_blind,
        };
        let reply = self.connection.send(request.row, Call::Write(write));
        let values = Arc::clone(&self.values);
        async move {
            match reply.await {
                Reply::Written(Written::Applied(_)) => Ok(Written::Applied(value)),
                Reply::Written(Written::Replayed(id)) => {
                    Ok(Written::Replayed(lock(&values).get(id)))
                }
                Reply::Rejected(reason) => Err(WriteError::Rejected(reason)),
                Reply::Lost => Err(WriteError::NoReply),
                other => wrong_reply(&other),
            }
        }
    }
}

fn wrong_reply(reply: &Reply) -> ! {
    unreachable!("this call never gets the reply {reply:?}")
}
