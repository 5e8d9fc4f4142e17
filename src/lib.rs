//! Simulates lock leases, fencing tokens and fenced stores.
//!
//! A client that holds a lease can be paused for longer than the lease lasts. When it resumes, it
//! still believes it holds the lock, and its write arrives after the next holder's. A *fencing
//! token* is a number that goes up with every grant and travels with every write. A store that
//! rejects any token lower than the highest it has seen can't be overwritten by a late holder.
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
//! # What you need
//!
//! Most of this crate's items serve its editors and pictures. These are enough to use it:
//!
//! | to | use |
//! |---|---|
//! | check a timeline or a program | [`check`], which gives a [`Check`] or [`Unreadable`] |
//! | choose what it assumes | [`explore::Options`], and [`explore::Explorer`] with [`explore::FaultKind`] |
//! | read what came of every order | [`explore::Report`], which can be printed, with its [`explore::Answer`] and [`explore::Finding`]s |
//! | look at one run | [`timeline::parse`], [`run()`], and the [`Run`] with its [`sim::Event`]s and [`verdict::Verdict`]s |
//! | say it in Chinese or English | [`wording::event`], [`wording::report::answer`] and [`wording::Lang`] |
//! | test your code against a lock service | [`lease::LeaseManager`], [`lease::AcquireRequest`] and [`token::Token`] |
//! | test it against a store | [`store::FencedStore`], [`store::Policy`] and [`store::WriteRequest`] |
//!
//! # Trying every order
//!
//! Use [`check`]. It reads any text, and tries every order of a program:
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
//! | the other ways | are for |
//! |---|---|
//! | [`Explorer::check`](explore::Explorer::check) | the same, with only some kinds of fault |
//! | [`explore::report`], [`Explorer::report`](explore::Explorer::report) | every order of a *timeline*, which `check` runs once; progress, and stopping early |
//! | [`explore::policy_reports`] | a report for each policy that a store could have |
//! | [`explore::explore`], [`explore::policies`] | programs that were written for earlier releases. They return no [`explore::Report`] |
//!
//! # A lock and a store without a timeline
//!
//! The guarantee is that accepted tokens never go backward on a row, and nothing more. Until the
//! store has *seen* 42, it accepts 41, so raise its watermark first:
//!
//! ```
//! use fencelab::{
//!     ids::{ClientId, LockId, RowId},
//!     lease::{AcquireRequest, LeaseManager, LockSettings},
//!     store::{FencedStore, Policy, Reason, StoreSettings, WriteRequest},
//!     time::Ms,
//!     token::{Token, TokenSource},
//! };
//!
//! let (a, b, lock) = (ClientId(0), ClientId(1), LockId(0));
//! let mut leases = LeaseManager::default();
//! leases.define(lock, LockSettings::new(Ms(10_000), TokenSource::PerKey(Token(41))));
//! let old = leases.acquire(AcquireRequest::new(Ms(0), a, lock)).unwrap();
//! let new = leases.acquire(AcquireRequest::new(Ms(10_000), b, lock)).unwrap();
//!
//! let mut store = FencedStore::new(StoreSettings::new(Policy::Greater));
//! let late = WriteRequest { token: old.token, ..WriteRequest::default() };
//! assert!(store.check(&late).is_ok(), "the store has not heard of B yet");
//! store.raise(lock, RowId(0), new.token.unwrap()).unwrap();
//! assert_eq!(store.check(&late), Err(Reason::Stale { seen: Token(42) }));
//! ```
//!
//! Fencing can't undo a write, doesn't give you exactly-once, doesn't span two stores, and can't
//! help if the lock service hands out equal tokens.
//!
//! The state machines ([`token`], [`lease`], [`store`], [`client`], [`clock`]) decide what a grant,
//! an expiry or a write does. They have no clock: time is an argument. The simulation ([`sim`])
//! drives them through a [`timeline`], [`verdict`] judges the run, and [`wording`] puts it into
//! words. [`run()`] runs whatever [`timeline::parse`] has understood, even of a text with errors, as
//! an editor needs it.
//!
//! The deprecated modules only forward the names of the first release, so that its programs still compile.

#![cfg_attr(doctest, doc = include_str!("../README.md"))]

mod check;
mod compat;
pub mod edit;
pub mod explore;
mod lang;
mod machine;
#[doc(hidden)]
pub mod order;
pub mod printable;
pub mod program;
pub mod run;
pub mod sim;
pub mod timeline;
pub mod verdict;
mod word;
pub mod wording;

pub use check::{Check, Unreadable, check};
pub use compat::{differ, flip, handle, offer, say, setting};
pub(crate) use machine::rows;
pub use machine::{client, clock, ids, lease, store, time, token};
pub use run::{Run, run};
pub use verdict::Headline;
pub use word::UnknownWord;

/// Version of the JSON format, at the start of every run and every list of diagnostics. It goes up
/// when a field is removed, renamed or changes its meaning, but not when one is added.
#[cfg(feature = "serde")]
pub const JSON_VERSION: u32 = 1;
