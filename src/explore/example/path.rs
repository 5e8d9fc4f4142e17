//! A path through the model, as a list of transitions.

use crate::{
    explore::{
        model::{Actor, Kind, World},
        scenario::{Scenario, Step},
        timed::Transition,
    },
    ids::{ClientId, LockId},
    sim::EventKind,
};
use std::ops::Index;

/// A transition's position in its path. [`Path::end`] stands for everything that comes after the path.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) struct TransitionId(usize);

impl TransitionId {
    pub(super) const FIRST: Self = Self(0);

    pub(super) fn index(self) -> usize {
        self.0
    }

    pub(super) fn next(self) -> Self {
        Self(self.0 + 1)
    }

    /// The transition before this one. The first one has none, and stays.
    pub(super) fn previous(self) -> Self {
        Self(self.0.saturating_sub(1))
    }

    /// The ids from this one up to `end`, which is left out.
    pub(super) fn up_to(self, end: Self) -> impl DoubleEndedIterator<Item = Self> {
        (self.0..end.0).map(Self)
    }
}

/// Transitions from the initial state on, and the world that knows their states.
#[derive(Clone, Copy)]
pub(super) struct Path<'p> {
    pub(super) world: &'p World<'p>,
    pub(super) transitions: &'p [Transition],
}

impl Index<TransitionId> for Path<'_> {
    type Output = Transition;

    fn index(&self, id: TransitionId) -> &Transition {
        &self.transitions[id.0]
    }
}

impl<'p> Path<'p> {
    pub(super) fn scenario(self) -> &'p Scenario {
        self.world.rules.scenario
    }

    /// The id behind the last transition.
    pub(super) fn end(self) -> TransitionId {
        TransitionId(self.transitions.len())
    }

    pub(super) fn last(self) -> TransitionId {
        self.end().previous()
    }

    pub(super) fn ids(self) -> impl DoubleEndedIterator<Item = TransitionId> {
        TransitionId::FIRST.up_to(self.end())
    }

    /// `None` for the end.
    pub(super) fn get(self, id: TransitionId) -> Option<&'p Transition> {
        self.transitions.get(id.0)
    }

    /// The first wanted transition from `start` on, or else the end.
    pub(super) fn find_from(
        self,
        start: TransitionId,
        is_wanted: impl Fn(&Transition) -> bool,
    ) -> TransitionId {
        start.up_to(self.end()).find(|id| is_wanted(&self[*id])).unwrap_or(self.end())
    }

    /// The step that a transition belongs to. An expiry, for example, has none.
    pub(super) fn step(self, id: TransitionId) -> Option<&'p Step> {
        Some(&self.scenario().steps[self[id].made.step?])
    }

    /// The client that makes a transition.
    pub(super) fn client(self, id: TransitionId) -> Option<ClientId> {
        self.scenario().client(self[id].made.actor?)
    }

    pub(super) fn actor_before(self, id: TransitionId, client: ClientId) -> &'p Actor {
        self.world.actor(&self[id].before, client.index())
    }

    pub(super) fn actor_after(self, id: TransitionId, client: ClientId) -> &'p Actor {
        self.world.actor(&self[id].after, client.index())
    }

    /// The client that holds the lock just before a transition.
    pub(super) fn holder_before(self, id: TransitionId, lock: LockId) -> Option<&'p Actor> {
        let state = &self[id].before;
        Some(self.world.actor(state, self.world.holder(state, lock)?))
    }

    /// The first transition that the replica doesn't know of when it takes over. If it knows all, the failover itself.
    pub(super) fn first_lost(self, failover: TransitionId, lock: LockId) -> TransitionId {
        let mut latest_first = TransitionId::FIRST.up_to(failover).rev();
        let first_lost = if matches!(self[failover].made.kind, Kind::Fault(_)) {
            // A failover that the explorer adds loses the latest grant.
            let is_grant =
                |kind| matches!(kind, EventKind::Granted { lock: granted, .. } if granted == lock);
            latest_first.find(|id| self[*id].has(is_grant))
        } else {
            // For a failover in the text, the variant is the number of changes that the replica lacks.
            let changes = latest_first.filter(|id| self[*id].changed.contains(&lock));
            changes.take(self[failover].variant).last()
        };
        first_lost.unwrap_or(failover)
    }
}
