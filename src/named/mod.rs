//! The state machines with names in place of ids. `LockService`, `Store` and the JavaScript classes
//! share this translation, which decides nothing.
//!
//! This module is public only for the npm package, and may change in any release.

mod leases;
mod names;
mod store;

pub use leases::{GrantIdentity, NamedLeases};
pub use names::Names;
pub use store::{NamedAccepted, NamedRequest, NamedStore};
