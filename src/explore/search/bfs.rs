//! The breadth-first search. It checks states, and their actions, in the order of their distance from the initial state.

use super::{
    enum_set::{EnumSet, Member},
    model::Model,
    visited::{Edge, StateId, Visited},
};
use std::ops::ControlFlow;

/// The limit on states also limits memory, so a search with very large states stops sooner.
const BYTES_PER_STATE: usize = 200;
const BYTES_MIN: usize = 50_000_000;

/// Progress is reported after this many states.
const PROGRESS_STATES: usize = 2_048;

/// Is told the number of states so far, and can stop the search.
pub type Progress<'p> = dyn FnMut(u32) -> ControlFlow<()> + 'p;

/// What to look for, and how far to go.
#[derive(Clone, Copy)]
pub struct Search<P> {
    /// The properties that need a counterexample. The search ends once none is left.
    pub wanted: EnumSet<P>,
    /// The search gives up beyond this many states.
    pub states_max: u32,
}

/// How far a search got.
pub struct Searched<P> {
    /// The number of different states.
    pub states: u32,
    /// The number of paths that were followed: to a terminal state, or to a state that a shorter path reaches.
    pub orders: u64,
    /// The search ended by itself: it has visited every state, or wants no further counterexample.
    pub complete: bool,
    /// Every property that was violated on the way, wanted or not.
    pub violated: EnumSet<P>,
}

impl<P: Member> Search<P> {
    /// Searches the model, and hands each counterexample to `on_discovery`: the wanted properties that a path violates,
    /// and that path. `on_discovery` returns the properties for which it needs no further path.
    pub fn run<M: Model<Property = P>>(
        self,
        model: &mut M,
        progress: &mut Progress,
        on_discovery: impl FnMut(&mut M, EnumSet<P>, &[M::Action]) -> EnumSet<P>,
    ) -> Searched<P> {
        let initial = model.init_state();
        let mut bfs = Bfs {
            model,
            on_discovery,
            wanted: self.wanted,
            violated: EnumSet::EMPTY,
            orders: 0,
            visited: Visited::new(&initial),
            next_layer: StateId::INITIAL,
            actions: Vec::new(),
            successor: initial,
        };
        let complete = bfs.run(self.states_max, progress);
        Searched {
            states: bfs.visited.count(),
            orders: bfs.orders,
            complete,
            violated: bfs.violated,
        }
    }

    /// Finds out which of the wanted properties can be violated, without their counterexamples.
    pub fn check<M: Model<Property = P>>(
        self,
        model: &mut M,
        progress: &mut Progress,
    ) -> Searched<P> {
        self.run(model, progress, |_, violated, _| violated)
    }

    /// The shortest path to a state that violates one of the wanted properties, if the search finds any.
    pub fn shortest_path<M: Model<Property = P>>(self, model: &mut M) -> Option<Vec<M::Action>> {
        let mut shortest = None;
        self.run(model, &mut |_| ControlFlow::Continue(()), |_, _, path| {
            shortest.get_or_insert_with(|| path.to_vec());
            self.wanted
        });
        shortest
    }
}

/// A search that is under way.
struct Bfs<'m, M: Model, F> {
    model: &'m mut M,
    on_discovery: F,
    wanted: EnumSet<M::Property>,
    violated: EnumSet<M::Property>,
    orders: u64,
    visited: Visited<M::Action>,
    /// The first state that is one step further from the initial state than the one being expanded. Only the count of
    /// orders needs this.
    next_layer: StateId,
    /// These two are buffers, which each expansion uses again.
    actions: Vec<M::Action>,
    successor: Vec<u32>,
}

impl<M, F> Bfs<'_, M, F>
where
    M: Model,
    F: FnMut(&mut M, EnumSet<M::Property>, &[M::Action]) -> EnumSet<M::Property>,
{
    /// Returns whether the search has ended by itself.
    fn run(&mut self, states_max: u32, progress: &mut Progress) -> bool {
        let bytes_max = (states_max as usize).saturating_mul(BYTES_PER_STATE).max(BYTES_MIN);

        // States are numbered in the order in which they're found, so the queue is every id from `current` on.
        let mut current = StateId::INITIAL;
        while current < self.visited.next_id() && !self.wanted.is_empty() {
            let states = self.visited.count();
            if states > states_max || self.visited.bytes() + self.model.bytes() > bytes_max {
                return false;
            }
            if current.index().is_multiple_of(PROGRESS_STATES) && progress(states).is_break() {
                return false;
            }

            if current == self.next_layer {
                self.next_layer = self.visited.next_id();
            }
            self.expand(current);
            current = current.next();
        }
        true
    }

    /// Queues the successors of a state, and checks the state and its actions.
    fn expand(&mut self, current: StateId) {
        let path_count = self.visited.path_count(current);
        let mut can_go_on = false;

        self.actions.clear();
        self.model.actions(self.visited.state(current), &mut self.actions);
        for index in 0..self.actions.len() {
            let action = self.actions[index];
            self.successor.copy_from_slice(self.visited.state(current));
            let Some(violated) = self.model.next_state(&mut self.successor, action) else {
                continue;
            };
            self.record(violated, current, Some(action));

            let successor = self.visited.insert(&self.successor, Edge { from: current, action });
            // An action that changes nothing, such as one more renewal, doesn't keep a run from ending.
            if successor == current {
                continue;
            }
            can_go_on |= !self.model.is_fault(action);

            // The search itself doesn't need these counts. They only add up to `Searched::orders`.
            if successor >= self.next_layer {
                self.visited.add_paths(successor, path_count);
            } else {
                // A shorter path has reached that state, so these paths end here.
                self.orders = self.orders.saturating_add(path_count);
            }
        }

        let state = self.visited.state(current);
        let is_terminal = !can_go_on && self.model.can_end(state);
        let violated = self.model.violated_in(state, is_terminal);
        self.record(violated, current, None);
        if is_terminal {
            self.orders = self.orders.saturating_add(path_count);
        }
    }

    /// Notes what a state violates or, with `action`, what that action violates when it's taken in the state.
    fn record(
        &mut self,
        violated: EnumSet<M::Property>,
        state: StateId,
        action: Option<M::Action>,
    ) {
        self.violated |= violated;
        if violated.intersects(self.wanted) {
            self.discover(violated & self.wanted, state, action);
        }
    }

    /// Hands a counterexample to the caller. That's rare, so it's kept out of the search's inner loop.
    #[cold]
    fn discover(
        &mut self,
        violated: EnumSet<M::Property>,
        state: StateId,
        action: Option<M::Action>,
    ) {
        let mut path = self.visited.path_to(state);
        path.extend(action);
        self.wanted -= (self.on_discovery)(self.model, violated, &path);
    }
}
