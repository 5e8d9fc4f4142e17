//! A lock service, fencing tokens and a fenced store, for teaching and for tests.
//!
//! ```
//! use fencelab::{LockService, Policy, Store};
//! use core::time::Duration;
//!
//! let locks = LockService::new(Duration::from_secs(10))?.tokens_from(41);
//! let mut prices = Store::new(Policy::Greater);
//!
//! let a = locks.acquire("product 7", "A")?;
//! locks.advance(Duration::from_secs(30))?; // A is paused, and its lease expires
//! let b = locks.acquire("product 7", "B")?;
//!
//! prices.write("product 7", 95, b.token)?;
//! assert!(prices.write("product 7", 90, a.token).is_err()); // 41 is lower than 42
//! assert_eq!(prices.get("product 7"), Some(&95));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! A client can be paused for longer than its lease lasts. When it resumes, it still believes it
//! holds the lock, and its write arrives after the next holder's. A *fencing token* is a number that
//! goes up with every grant and travels with every write, so that the store can reject a late one.
//!
//! Everything here runs in memory and in virtual time. In production, your real database has to check
//! the token, in the same atomic step as the write.
//!
//! # Start with a lock and a store
//!
//! [`LockService`] and [`Store`] take names and your own type of value. They cover renewals, sources of
//! tokens, retries, and backups, and `{:?}` prints their state. A `LockService` can [follow your test's
//! clock](LockService::with_clock), such as tokio's paused time. In the repository, `docs/library.md` walks through both types.
//!
//! The only guarantee is that a row gets no write after one with a higher token. The highest token that a row has
//! seen is its *watermark*, and until that is 42, the store accepts 41. So a holder *raises* the watermark before it
//! reads. It then needs a policy that lets it use its token again, such as [`Policy::Keyed`]:
//!
//! ```
//! use fencelab::{Policy, Store, Token};
//!
//! let mut stock = Store::new(Policy::Keyed).with_row("kettle", 5);
//!
//! stock.raise("kettle", Token(42))?; // B
//! let left = *stock.get("kettle").ok_or("no such row")?;
//! assert!(stock.write_with_key("kettle", 4, Token(41), "order 1").is_err()); // A is late
//! stock.write_with_key("kettle", left - 2, Token(42), "order 2")?;
//! assert_eq!(stock.get("kettle"), Some(&3));
//! # Ok::<(), Box<dyn std::error::Error>>(())
//! ```
//!
//! Fencing can't undo a write, doesn't give you exactly-once, doesn't span two stores, and can't
//! help if the lock service hands out equal tokens.
//!
//! # Test your own worker
//!
//! With the feature `tokio`, `test::EveryPause` runs your own async workers under every single long pause. A failure has
//! the line at which a worker was paused, and the run as a timeline. `docs/workers.md` is its guide.
//!
//! # The three state machines
//!
//! Those two types leave every decision to three state machines. The machines take [`ids`] in place of
//! names, and the [`time`] as an argument. They're `Clone + Eq + Hash`, as a model checker needs.
//!
//! | machine | decides | also has |
//! |---|---|---|
//! | [`LeaseManager`] | who holds a lock, and until when | queues, lock delays, failovers, and locks on several nodes |
//! | [`TokenGenerator`] | which token a grant gets | counters that restart or split |
//! | [`FencedStore`] | whether a write is accepted | watermarks that are shared, NULL or only in memory |
//!
//! # Timelines
//!
//! A timeline is a story as text. The simulator runs it on the same machines, and judges what happened:
//!
//! ```
//! let check = fencelab::check(
//!     "lock L  lease 10s  tokens from 41
//!      store S  accepts token > seen
//!      A acquire     -> token=41
//!      A pause 30s
//!      lease expires
//!      B acquire     -> token=42 -> storage accepts
//!      A resumes     -> token=41 -> storage rejects",
//!     Default::default(),
//! )?;
//! assert!(check.passed);
//! # Ok::<(), fencelab::Unreadable>(())
//! ```
//!
//! To look at a run, call [`timeline::parse`] and [`run()`]. The [`Run`] has the [`sim::Event`]s, a [`verdict::Verdict`]
//! on each property, and the [`verdict::Outcome`]. [`wording`] turns them into sentences, in Chinese or English.
//!
//! # Trying every order
//!
//! A program says what each worker does, but not when. [`check`] tries every order of its steps:
//!
//! ```
//! let program = "
//! lock L  lease 10s
//! store Stock = 1
//! worker A, B:
//!   acquire
//!   read
//!   if value > 0: write -1
//!   release
//! always Stock >= 0";
//! let report = fencelab::check(program, Default::default())?.report.expect("it's a program");
//! let printed = report.to_string();
//! assert!(printed.starts_with("It can go wrong: Stock is -1"));
//! assert!(printed.contains("A pause") && printed.contains("Not tried:"));
//! # Ok::<(), fencelab::Unreadable>(())
//! ```
//!
//! [`explore`] has the assumptions that you can choose, and tries every order of a timeline, too.

#![cfg_attr(doctest, doc = include_str!("../README.md"))]
#![cfg_attr(doctest, doc = include_str!("../README.zh.md"))]
#![cfg_attr(doctest, doc = include_str!("../docs/library.md"))]
#![cfg_attr(doctest, doc = include_str!("../docs/workers.md"))]

mod check;
#[doc(hidden)]
pub mod edit;
pub mod explore;
mod facade;
mod lang;
mod machine;
#[doc(hidden)]
pub mod pauses;
#[doc(hidden)]
pub mod printable;
#[doc(hidden)]
pub mod program;
#[doc(hidden)]
pub mod run;
pub mod sim;
#[cfg(feature = "tokio")]
pub mod test;
#[doc(hidden)]
pub mod text;
pub mod timeline;
pub mod verdict;
mod word;
pub mod wording;

pub use check::{Check, Unreadable, check};
pub use facade::{
    Lease, LockBackup, LockError, LockOptions, LockRequest, LockService, LockState, RecordedWrite,
    Store, StoreBackup, StoreRequest, StoredRow, Versioned, Written,
};
pub(crate) use machine::rows;
#[doc(hidden)]
pub use machine::{client, clock};
pub use machine::{ids, lease, store, time, token};
#[doc(inline)]
pub use machine::{
    lease::LeaseManager,
    store::{FencedStore, Policy, Reason},
    token::{AtEnd, Token, TokenGenerator, TokenSource, Width},
};
#[doc(inline)]
pub use run::{Run, run};
#[doc(inline)]
pub use verdict::Headline;
pub use word::UnknownWord;

/// Version of the JSON format, at the start of every run and every list of diagnostics. It goes up
/// when a field is removed, renamed or changes its meaning, but not when one is added.
#[doc(hidden)]
#[cfg(feature = "serde")]
pub const JSON_VERSION: u32 = 2;
