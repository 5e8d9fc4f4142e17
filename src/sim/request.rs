//! A write request: what the store sees of it, and what only the simulator knows.

use crate::{
    ids::{ClientId, KeyId, LockId, RowId, StoreId, TaskId, Value},
    store::{Read, WriteRequest},
    token::Token,
};

/// A write request on its way to a store.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[cfg_attr(feature = "serde", derive(serde::Serialize))]
#[cfg_attr(feature = "serde", serde(rename_all = "camelCase"))]
#[cfg_attr(feature = "typescript", derive(ts_rs::TS), ts(rename = "WriteRequest"))]
pub struct Request {
    /// Number of the write, from 1. Retries, copies and forwarded writes keep it.
    pub write: u32,
    /// The client that sent it.
    pub client: ClientId,
    /// The lock that the client writes under.
    pub lock: LockId,
    /// The target store.
    pub store: StoreId,
    /// The target row.
    pub row: RowId,
    /// The value to write.
    pub value: Value,
    /// The store adds the value to what the row holds.
    pub adds: bool,
    /// The least that the row may hold afterwards.
    pub min: Option<u32>,
    /// The fencing token that it carries.
    pub token: Option<Token>,
    /// The number of the grant that the client writes under. The store doesn't see it.
    pub grant: Option<u32>,
    /// The operation number under that token.
    pub operation: Option<u32>,
    /// The idempotency key.
    pub key: Option<KeyId>,
    /// The precondition: the row's version and value, as the client remembers them.
    pub read: Option<Read>,
    /// The write ([`crate::store::Row::write`]) that the new value was computed from, if any.
    pub based_on: Option<u32>,
    /// The task that it belongs to.
    pub task: Option<TaskId>,
    /// It undoes the task's earlier write to this store.
    pub undoing: bool,
    /// The network duplicated it: the client sent it only once.
    pub copy: bool,
    /// A gateway forwarded it.
    pub forwarded: bool,
    /// The store's reply gets lost.
    pub reply_lost: bool,
}

impl Request {
    /// The part of the request that the store sees.
    #[must_use]
    pub fn offer(&self) -> WriteRequest {
        WriteRequest {
            row: self.row,
            value: self.value,
            adds: self.adds,
            min: self.min,
            token: self.token,
            lock: self.lock,
            operation: self.operation,
            key: self.key,
            read: self.read,
        }
    }
}
