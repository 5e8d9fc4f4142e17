//! The Rust half of `LeaseManager`, `TokenGenerator` and `FencedStore`.
//!
//! The classes that users get are in `library/`. They check each argument, and pass it on as a number or a string,
//! because Rust would need a call into JavaScript for each property and each check. Every decision is made here or
//! in the core.
//!
//! The large module's types become the package's, so only the small module declares these exports.

mod leases;
mod reply;
mod store;
mod tokens;
mod unreleased;

#[cfg(test)]
pub use {
    leases::{Lease, LockRefusal, LockState},
    store::StoreRefusal,
};
