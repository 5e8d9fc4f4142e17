//! The Rust half of `LeaseManager`, `TokenGenerator` and `FencedStore`: converts values for the core's `LockService`,
//! `TokenGenerator` and `Store`, which have every rule and every limit.
//!
//! The classes that users get are in `library/`. They check the type of each argument, and pass it on as a number or a
//! string, because Rust would need a call into JavaScript for each property.
//!
//! The large module's types become the package's, so only the small module declares these exports.

mod convert;
mod leases;
mod store;
mod tokens;

#[cfg(test)]
pub use leases::{LockRefusal, LockState};
#[cfg(any(test, feature = "draw"))]
pub use store::StoreRefusal;
#[cfg(feature = "draw")]
pub use {
    convert::{duration, ms},
    store::policy_named,
};
