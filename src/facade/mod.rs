//! `LockService` and `Store`: the state machines with names, a clock and the caller's own values. The npm package's
//! classes wrap these two types, so a rule for both languages belongs here.

mod clock;
mod error;
mod lease;
mod lock_table;
mod locks;
mod named;
mod store;
mod store_data;

pub use error::LockError;
pub use lease::{Lease, LockOptions, LockRequest, LockState};
pub use lock_table::LockBackup;
pub use locks::LockService;
pub use store::Store;
pub use store_data::{RecordedWrite, StoreBackup, StoreRequest, StoredRow, Versioned, Written};
