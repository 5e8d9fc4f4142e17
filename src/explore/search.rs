//! A breadth-first search over the states of a model. It knows nothing of locks. It's public only for the SQL checker, and
//! may change in any release.

use super::intern::hash;
use hashbrown::{HashTable, hash_table::Entry};
use std::ops::ControlFlow;

/// What a model wants to point out, one bit for each thing.
pub type Marks = u32;

/// What can happen next. A state is a fixed number of words.
pub trait Model {
    type Action: Copy;

    fn start(&self) -> Vec<u32>;

    /// Lists what may be possible in this state.
    fn actions(&self, state: &[u32], actions: &mut Vec<Self::Action>);

    /// Changes the state, and returns the marks of the action. `None` if it isn't possible after all.
    fn next(&mut self, state: &mut [u32], action: Self::Action) -> Option<Marks>;

    /// Whether the action is a fault. Those need not happen, so a run can end although one is possible.
    fn is_fault(&self, action: Self::Action) -> bool;

    /// Whether a run ends in this state, in which nothing but faults is possible. Otherwise, no run gets there.
    fn can_end(&mut self, _state: &[u32]) -> bool {
        true
    }

    /// The marks of a state. With `is_end`, nothing but faults is possible in it.
    fn marks(&self, state: &[u32], is_end: bool) -> Marks;

    /// About how many bytes it has remembered.
    fn bytes(&self) -> usize;
}

/// How far a search got.
pub struct Searched {
    pub states: u32,
    /// The ways from the start to an end, or to a state that a shorter way reaches.
    pub orders: u64,
    /// It ended by itself: every state was visited, or no mark was wanted any more.
    pub complete: bool,
    /// All marks that occurred.
    pub marks: Marks,
}

/// The limit on states also limits memory: a search with very large states stops sooner.
const BYTES_PER_STATE: usize = 200;
const BYTES_MIN: usize = 50_000_000;

/// Progress is reported after this many states.
const PROGRESS_STATES: usize = 2_048;

/// The states so far, in the order in which they were found.
struct Visited<A> {
    width: usize,
    words: Vec<u32>,
    table: HashTable<u32>,
    /// For each state but the first: the one before it, and the action between them.
    parents: Vec<(u32, A)>,
    /// For each state: the number of shortest ways to it.
    ways: Vec<u64>,
}

impl<A: Copy> Visited<A> {
    fn state(&self, index: usize) -> &[u32] {
        &self.words[index * self.width..][..self.width]
    }

    /// The index of this state, which is added if it's new.
    fn index(&mut self, state: &[u32], parent: Option<(u32, A)>) -> usize {
        let (words, count) = (&self.words, self.ways.len());
        let at = |index: &u32| &words[*index as usize * state.len()..][..state.len()];
        match self.table.entry(hash(state), |it| at(it) == state, |it| hash(at(it))) {
            Entry::Occupied(known) => return *known.get() as usize,
            Entry::Vacant(free) => free.insert(narrow(count)),
        };
        self.words.extend_from_slice(state);
        self.parents.extend(parent);
        self.ways.push(0);
        count
    }

    fn way_to(&self, mut index: usize, last: Option<A>) -> Vec<A> {
        let mut way: Vec<A> = last.into_iter().collect();
        while let Some(&(parent, action)) = index.checked_sub(1).map(|it| &self.parents[it]) {
            way.push(action);
            index = parent as usize;
        }
        way.reverse();
        way
    }

    fn bytes(&self) -> usize {
        self.ways.len() * (4 * self.width + size_of::<(u32, A)>() + 16)
    }
}

fn narrow(number: usize) -> u32 {
    u32::try_from(number).unwrap_or(u32::MAX)
}

/// Visits every state. `found` gets the ways to the `wanted` marks, shortest first, and returns the marks that it's
/// done with.
pub fn search<M: Model>(
    model: &mut M,
    (mut wanted, states_max): (Marks, u32),
    progress: &mut dyn FnMut(u32) -> ControlFlow<()>,
    mut found: impl FnMut(&mut M, Marks, &[M::Action]) -> Marks,
) -> Searched {
    let (mut state, mut actions) = (model.start(), Vec::new());
    let (words, table, parents, ways) = (Vec::new(), HashTable::new(), Vec::new(), Vec::new());
    let mut visited = Visited { width: state.len(), words, table, parents, ways };
    visited.index(&state, None);
    visited.ways[0] = 1;
    let bytes_max = (states_max as usize).saturating_mul(BYTES_PER_STATE).max(BYTES_MIN);
    let mut searched = Searched { states: 0, orders: 0, complete: true, marks: 0 };
    let (mut index, mut next_layer) = (0, 0);
    while index < visited.ways.len() && wanted != 0 {
        let count = narrow(visited.ways.len());
        if count > states_max
            || visited.bytes() + model.bytes() > bytes_max
            || index % PROGRESS_STATES == 0 && progress(count).is_break()
        {
            searched.complete = false;
            break;
        }
        if index == next_layer {
            next_layer = visited.ways.len();
        }
        let mut note = |model: &mut M, visited: &Visited<_>, marks: Marks, last| {
            searched.marks |= marks;
            if marks & wanted != 0 {
                wanted &= !found(model, marks & wanted, &visited.way_to(index, last));
            }
        };
        let ways = visited.ways[index];
        let mut is_end = true;
        model.actions(visited.state(index), &mut actions);
        for action in actions.drain(..) {
            state.copy_from_slice(visited.state(index));
            let Some(marks) = model.next(&mut state, action) else { continue };
            note(model, &visited, marks, Some(action));
            let count = match visited.index(&state, Some((narrow(index), action))) {
                same if same == index => continue,
                next if next >= next_layer => &mut visited.ways[next],
                _ => &mut searched.orders,
            };
            *count = count.saturating_add(ways);
            is_end = is_end && model.is_fault(action);
        }
        is_end = is_end && model.can_end(visited.state(index));
        let marks = model.marks(visited.state(index), is_end);
        note(model, &visited, marks, None);
        if is_end {
            searched.orders = searched.orders.saturating_add(ways);
        }
        index += 1;
    }
    Searched { states: narrow(visited.ways.len()), ..searched }
}
