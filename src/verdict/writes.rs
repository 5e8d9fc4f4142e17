//! Verdicts on single writes: who wrote, with which token, and what they overwrote.

use super::{Judge, Violation, Whole, whole};
use crate::{
    ids::{ClientId, LockId},
    rows::Rows,
    sim::{Event, EventId, EventKind, Moment, Request},
    store::Reason,
    timeline::ast::StoreFault,
    token::Token,
};
use litemap::LiteMap;
use std::cmp::Ordering;

pub(super) fn violation(
    event: &Event,
    earlier: impl IntoIterator<Item = EventId>,
) -> Option<Violation> {
    let events = earlier.into_iter().chain([event.id]).collect();
    Some(Violation { at: event.at, events })
}

/// The number of the client's current grant, if it holds the lock.
fn holds_with(before: &Moment, request: &Request) -> Option<u32> {
    let grant = before.grant(request.lock).filter(|grant| grant.holder == request.client);
    grant.map(|grant| grant.number)
}

/// The number of the grant that a request is made under. If the client has forgotten its grant, or
/// never heard of it, this is its current grant at the lock service.
pub(super) fn acts_under(before: &Moment, request: &Request) -> Option<u32> {
    request.grant.or_else(|| holds_with(before, request))
}

/// Whether the client holds the lock with the grant that it writes under. A client that was granted
/// the lock again no longer holds its old grant.
fn is_holder(before: &Moment, request: &Request) -> bool {
    let held = holds_with(before, request);
    held.is_some() && held == acts_under(before, request)
}

/// [`Property::TokensRegressed`]. A token that the store was told counts as well, even if it has
/// forgotten it since. Tokens of different locks aren't compared.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(super) struct Regressions {
    whole: Whole,
    /// For each row, the highest token of each lock.
    highest: Rows<LiteMap<LockId, (Token, EventId)>>,
}

impl Regressions {
    pub(super) fn new(whole: Whole) -> Self {
        Self { whole, highest: Rows::default() }
    }

    /// Forgets everything.
    pub(super) fn reset(&mut self) {
        self.highest.clear();
    }
}

impl Judge for Regressions {
    fn see(&mut self, _: &Moment, event: &Event) -> Option<Violation> {
        let (store, row, lock) = match event.kind {
            EventKind::WriteAccepted { request } => (request.store, request.row, request.lock),
            EventKind::Raised { store, row, lock, .. }
            | EventKind::ReadServed { store, row, lock, .. }
                if event.is_noted() =>
            {
                (store, row, lock)
            }
            _ => return None,
        };
        let token = event.kind.token()?;
        let of_row = self.highest.entry(store, row);
        let highest = of_row.entry(whole(&self.whole, lock)).or_insert((token, event.id));
        // Only a store that compares no order notes a lower token that it's told.
        if token >= highest.0 || event.kind.request().is_none() {
            *highest = (token, event.id);
            return None;
        }
        violation(event, [highest.1])
    }
}

/// [`Property::NonHolderWriteAccepted`]. Without a lock, there's nothing to hold.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(super) struct NonHolders {
    has_lock: bool,
}

impl NonHolders {
    pub(super) fn new(whole: &Whole) -> Self {
        Self { has_lock: !whole.is_empty() }
    }
}

impl Judge for NonHolders {
    fn see(&mut self, before: &Moment, event: &Event) -> Option<Violation> {
        match &event.kind {
            EventKind::WriteAccepted { request }
                if self.has_lock && !is_holder(before, request) =>
            {
                violation(event, event.causes.iter().copied())
            }
            _ => None,
        }
    }
}

/// [`Property::RightfulHolderRefused`]: its write, its token or its fenced read was rejected. A
/// copy made by the network doesn't count, because no client sent it, nor does a write that was
/// overtaken by a newer one of the same client, nor one that names a minimum when not enough is
/// left. A rejected retry does: its client gets no result.
#[derive(Clone, PartialEq, Eq, Hash, Default)]
pub(super) struct RefusedHolders {
    /// Each client's latest accepted write to each row: its number and the event.
    accepted: Rows<LiteMap<ClientId, (u32, EventId)>>,
}

impl RefusedHolders {
    /// Whether this rejection of a holder is harm. A conflict with a version or a unique key isn't, nor is the retry
    /// of a write that was applied.
    pub(super) fn locks_out(&self, event: &Event) -> bool {
        let is_applied = |request: &Request| {
            let accepted = self.accepted.get(request.store, request.row);
            accepted.and_then(|it| it.get(&request.client)).is_some_and(|it| it.0 == request.write)
        };
        let is_conflict =
            matches!(event.kind.rejected(), Some(Reason::Changed { .. } | Reason::Exists));
        !is_conflict && !event.kind.request().is_some_and(is_applied)
    }

    /// Forgets each client's latest writes: no older one will arrive.
    pub(super) fn forget(&mut self) {
        self.accepted.clear();
    }
}

impl Judge for RefusedHolders {
    fn see(&mut self, before: &Moment, event: &Event) -> Option<Violation> {
        match &event.kind {
            EventKind::WriteAccepted { request } => {
                let Request { store, row, client, write, .. } = *request;
                self.accepted.entry(store, row).insert(client, (write, event.id));
                None
            }
            EventKind::WriteRejected { request, reason }
                if is_holder(before, request) && !request.copy =>
            {
                let accepted = self.accepted.get(request.store, request.row);
                let own = accepted.and_then(|accepted| accepted.get(&request.client));
                match own.map(|(write, done)| (write.cmp(&request.write), *done)) {
                    // What is added counts, in whatever order it arrives.
                    Some((Ordering::Greater, _)) if !request.adds => None,
                    Some((Ordering::Equal, done)) => violation(event, [done]),
                    // It isn't about the lock.
                    _ if matches!(reason, Reason::BelowMin { .. }) => None,
                    _ => violation(event, event.causes.iter().copied()),
                }
            }
            // What was applied may be gone.
            EventKind::StoreFault { store, fault: StoreFault::Restore { .. } } => {
                self.accepted.of_store(*store).for_each(LiteMap::clear);
                None
            }
            EventKind::RaiseRejected { client, lock, .. }
            | EventKind::ReadRejected { client, lock, .. }
                if before.grant(*lock).is_some_and(|grant| grant.holder == *client) =>
            {
                violation(event, event.causes.iter().copied())
            }
            _ => None,
        }
    }
}
