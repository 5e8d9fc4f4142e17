//! Verdict on beliefs: do two clients believe at the same time that they hold the lock?

use super::{Judge, Violation, Whole, whole};
use crate::{
    ids::{ClientId, LockId},
    sim::{Change, Event, EventId, Moment},
};
use litemap::LiteMap;

/// [`Property::TwoBelieveTheyHold`]
#[derive(Clone, PartialEq, Eq, Hash)]
pub(super) struct Believers {
    whole: Whole,
    since: LiteMap<LockId, LiteMap<ClientId, EventId>>,
}

impl Believers {
    pub(super) fn new(whole: Whole) -> Self {
        Self { whole, since: LiteMap::new() }
    }
}

impl Judge for Believers {
    fn see(&mut self, _: &Moment, event: &Event) -> Option<Violation> {
        let mut found = None;
        for change in &event.changes {
            if let Change::Forgot { client } = *change {
                for believers in self.since.iter_mut().map(|(_, it)| it) {
                    believers.remove(&client);
                }
            }
            let Change::Belief { client, lock, belief } = *change else { continue };
            let lock = whole(&self.whole, lock);
            let believers = self.since.entry(lock).or_default();
            if !belief.holds {
                believers.remove(&client);
            } else if believers.insert(client, event.id).is_none() && believers.len() > 1 {
                let others = believers.iter().filter(|(other, _)| **other != client);
                let mut events: Vec<EventId> = others.map(|(_, since)| *since).collect();
                events.sort_unstable();
                events.push(event.id);
                found = Some(Violation { at: event.at, events });
            }
        }
        found
    }
}
