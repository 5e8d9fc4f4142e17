//! The states that a search has found, and the shortest path to each.

use super::intern::hash;
use hashbrown::{HashTable, hash_table::Entry};

/// A state's number. States are numbered in the order in which they're found.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct StateId(u32);

impl StateId {
    pub(super) const INITIAL: Self = Self(0);

    pub(super) fn next(self) -> Self {
        Self(self.0 + 1)
    }

    pub(super) fn index(self) -> usize {
        self.0 as usize
    }
}

/// The last step of the shortest path to a state.
#[derive(Clone, Copy)]
pub(super) struct Edge<A> {
    pub(super) from: StateId,
    pub(super) action: A,
}

pub(super) struct Visited<A> {
    state_length: usize,
    /// All states, one after the other. One allocation is much quicker than one for each state.
    states: Vec<u32>,
    ids: HashTable<StateId>,
    /// For each state after the initial one, the edge over which it was found.
    edges: Vec<Edge<A>>,
    /// For each state, the number of shortest paths to it.
    path_counts: Vec<u64>,
}

impl<A: Copy> Visited<A> {
    pub(super) fn new(initial: &[u32]) -> Self {
        let mut ids = HashTable::new();
        ids.insert_unique(hash(initial), StateId::INITIAL, |_| hash(initial));
        Self {
            state_length: initial.len(),
            states: initial.to_vec(),
            ids,
            edges: Vec::new(),
            path_counts: vec![1],
        }
    }

    pub(super) fn count(&self) -> u32 {
        u32::try_from(self.path_counts.len()).unwrap_or(u32::MAX)
    }

    /// The id that the next new state will get.
    pub(super) fn next_id(&self) -> StateId {
        StateId(self.count())
    }

    pub(super) fn state(&self, id: StateId) -> &[u32] {
        &self.states[id.index() * self.state_length..][..self.state_length]
    }

    /// Returns the state's id. A new state is added, and `edge` becomes the end of its path.
    pub(super) fn insert(&mut self, state: &[u32], edge: Edge<A>) -> StateId {
        let new_id = self.next_id();
        let stored = |id: &StateId| &self.states[id.index() * state.len()..][..state.len()];
        match self.ids.entry(hash(state), |id| stored(id) == state, |id| hash(stored(id))) {
            Entry::Occupied(known) => return *known.get(),
            Entry::Vacant(free) => free.insert(new_id),
        };

        self.states.extend_from_slice(state);
        self.edges.push(edge);
        self.path_counts.push(0);
        new_id
    }

    pub(super) fn path_count(&self, id: StateId) -> u64 {
        self.path_counts[id.index()]
    }

    pub(super) fn add_paths(&mut self, id: StateId, count: u64) {
        self.path_counts[id.index()] = self.path_count(id).saturating_add(count);
    }

    /// The actions that lead from the initial state to this one.
    pub(super) fn path_to(&self, mut id: StateId) -> Vec<A> {
        let mut path = Vec::new();
        while id != StateId::INITIAL {
            let edge = self.edges[id.index() - 1];
            path.push(edge.action);
            id = edge.from;
        }
        path.reverse();
        path
    }

    /// About how much memory the states take. The 16 bytes are for a path count and a slot of the table.
    pub(super) fn bytes(&self) -> usize {
        self.path_counts.len() * (size_of::<u32>() * self.state_length + size_of::<Edge<A>>() + 16)
    }
}
