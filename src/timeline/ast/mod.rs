//! The parsed timeline: names, settings, and one statement per line.
//!
//! Each number that can be dragged in the diagram keeps the [`Span`] it was parsed from, because
//! dragging it edits exactly that piece of the text.

mod action;
mod claims;
mod fault;
pub(super) mod figure;
mod goal;
mod harm;
mod no_effect;
mod open_ended;
mod property;
mod scene;
mod timeline;

pub use action::{Action, Ask, AskKind, Guarded, Job, ReadHow, TokenChoice, Travel, Write};
pub use claims::{Claim, DenialKind, Expect, Expected, FinalClaim, ReasonKind};
pub use fault::{ClientFault, LockFault, LockFaultKind, Peer, StoreFault, StoreFaultKind};
pub use goal::{Comparison, Goal};
pub use harm::{Allowance, Harm};
pub use no_effect::{IgnoredFault, NoEffect, NoEffectKind};
pub use property::Property;
pub use scene::{ClientSpec, Forward, LockSpans, LockSpec, StoreSpans, StoreSpec};
pub use timeline::{Line, Misspelling, Statement, Timeline, When};

pub(crate) use open_ended::{UNTIL_THE_END, lasts_until_the_end, settle_lengths};

pub use super::words::{Span, Spanned};
