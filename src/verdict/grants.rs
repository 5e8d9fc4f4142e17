//! Verdict on the lock service: do fencing tokens increase with every grant?

use super::{Judge, Violation, Whole, whole};
use crate::{
    ids::{ClientId, LockId},
    sim::{Event, EventId, EventKind, Moment},
    token::Token,
};
use litemap::LiteMap;

/// [`Property::GrantOrderBroken`]. A token minted after its grant still belongs to that grant.
#[derive(Clone, PartialEq, Eq, Hash)]
pub(super) struct GrantOrder {
    whole: Whole,
    /// By grant number.
    tokens: LiteMap<LockId, LiteMap<u32, (Token, EventId)>>,
    /// The highest token of each lock.
    highest: LiteMap<LockId, (u32, Token, EventId)>,
    /// The latest grant of each client.
    grants: LiteMap<(LockId, ClientId), u32>,
}

impl GrantOrder {
    pub(super) fn new(whole: Whole) -> Self {
        let (tokens, highest, grants) = (LiteMap::new(), LiteMap::new(), LiteMap::new());
        Self { whole, tokens, highest, grants }
    }

    /// Forgets what only counts if a token comes after those of later grants.
    pub(super) fn forget_order(&mut self) {
        self.tokens.clear();
        self.grants.clear();
    }

    /// Records the token of a grant. An earlier grant should have a lower token, and a later grant
    /// a higher one.
    fn note(
        &mut self,
        lock: LockId,
        number: u32,
        token: Token,
        event: &Event,
    ) -> Option<Violation> {
        let tokens = self.tokens.entry(lock).or_default();
        let later = tokens.iter().rev().take_while(|(it, _)| **it > number);
        let later = later.filter(|(_, (it, _))| *it <= token).last();
        let later = later.map(|(_, (_, id))| *id);
        let highest = self.highest.get(&lock).copied();
        let earlier = match highest {
            // Compare with the highest token, unless that belongs to a later grant.
            Some((before, it, id)) if before < number => (it >= token).then_some(id),
            _ => {
                let mut before = tokens.iter().rev().skip_while(|(it, _)| **it >= number);
                before.find(|(_, (it, _))| *it >= token).map(|(_, (_, id))| *id)
            }
        };
        let blamed = later.or(earlier);
        tokens.insert(number, (token, event.id));
        if highest.is_none_or(|(_, it, _)| token > it) {
            self.highest.insert(lock, (number, token, event.id));
        }
        let mut events = vec![blamed?, event.id];
        events.sort_unstable();
        Some(Violation { at: event.at, events })
    }
}

impl Judge for GrantOrder {
    fn see(&mut self, _: &Moment, event: &Event) -> Option<Violation> {
        match event.kind {
            EventKind::Granted { client, lock, grant }
            | EventKind::ToldWrongly { client, lock, grant } => {
                let lock = whole(&self.whole, lock);
                self.grants.insert((lock, client), grant.number);
                self.note(lock, grant.number, grant.token?, event)
            }
            EventKind::Minted { client, lock, token } => {
                let lock = whole(&self.whole, lock);
                // A token without a grant has no place in the order.
                let number = self.grants.get(&(lock, client)).copied()?;
                self.note(lock, number, token, event)
            }
            _ => None,
        }
    }
}
