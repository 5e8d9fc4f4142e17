//! Finds the example that is easiest to follow, with Dijkstra's algorithm. The shortest path often has a lease that
//! expires for no reason, so each move has a [`cost`].

use super::{
    confirm::{confirmed_example, has_schedule},
    cost::cost,
    discovery::Discovery,
};
use crate::explore::{
    model::{Choice, ModelProperty, PropertySet, World},
    scenario::Step,
    search::Model,
    timed::{Pace, Timed},
};
use std::{
    cmp::Reverse,
    collections::{BTreeSet, BinaryHeap},
};

/// Beyond this many states, or paths that the simulator doesn't confirm, the shortest path has to do.
const STATES_MAX: usize = 2_000;
const TRIES_MAX: usize = 12;

/// Which paths are dropped on the way. Each step down this list makes a move much slower.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Pruning {
    /// No path is dropped.
    Nothing,
    /// The paths that don't fit the zones, which know only roughly when a watchdog has renewed.
    ByZones,
    /// Also the paths that have no schedule.
    BySchedules,
}

/// The cheapest path that violates the property, and makes an example at this pace.
pub(crate) fn simplest(
    world: &mut World,
    property: ModelProperty,
    pace: Pace,
) -> Option<Discovery> {
    // Zones are worth their time only where they rule out most paths.
    let takes_time = world.rules.scenario.steps.iter().any(Step::takes_time);
    let pruning =
        if pace == Pace::Steady && takes_time { Pruning::ByZones } else { Pruning::Nothing };
    cheapest(world, property, pace, pruning)
}

/// As [`simplest`], for a property whose shortest paths have no schedule.
pub(super) fn simplest_with_schedule(
    world: &mut World,
    property: ModelProperty,
) -> Option<Discovery> {
    cheapest(world, property, Pace::Any, Pruning::BySchedules)
}

fn cheapest(
    world: &mut World,
    property: ModelProperty,
    pace: Pace,
    pruning: Pruning,
) -> Option<Discovery> {
    world.track(property.into());
    let timed = Timed::new(world, pace);
    let mut search =
        Dijkstra { timed, property, pace, pruning, nodes: Vec::new(), queue: BinaryHeap::new() };
    let discovery = search.run();
    world.track(PropertySet::all());
    discovery
}

/// A node's position in [`Dijkstra::nodes`].
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct NodeId(usize);

/// A state of the timed model, and as much of the path to it as later costs and the goal depend on.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
struct Position {
    state: Vec<u32>,
    last_actor: Option<usize>,
    /// The move that has led here violates the property.
    is_violated: bool,
}

/// The end of one path.
struct Node {
    position: Position,
    parent: Option<(NodeId, Choice)>,
}

struct Dijkstra<'w, 's> {
    timed: Timed<'w, 's>,
    property: ModelProperty,
    pace: Pace,
    pruning: Pruning,
    nodes: Vec<Node>,
    /// The nodes that are still to be expanded, the cheapest first. Of equally cheap ones, the oldest comes first.
    queue: BinaryHeap<Reverse<(u32, NodeId)>>,
}

impl Dijkstra<'_, '_> {
    fn run(&mut self) -> Option<Discovery> {
        let state = self.timed.init_state();
        let position = Position { state, last_actor: None, is_violated: false };
        self.push(0, Node { position, parent: None });

        let mut visited = BTreeSet::new();
        let mut tries = 0;
        while visited.len() < STATES_MAX && tries < TRIES_MAX {
            let Reverse((spent, id)) = self.queue.pop()?;
            let position = self.nodes[id.0].position.clone();
            // A path without a schedule doesn't count as a visit, so a dearer path to the same position gets its turn.
            if visited.contains(&position) || self.lacks_schedule(id) {
                continue;
            }

            let is_terminal = self.expand(id, &position, spent);
            let violated = self.timed.violated_in(&position.state, is_terminal);
            if position.is_violated || violated.contains(self.property) {
                if let Some(discovery) = self.confirm(id) {
                    return Some(discovery);
                }
                tries += 1;
            }
            visited.insert(position);
        }
        None
    }

    fn push(&mut self, spent: u32, node: Node) {
        self.queue.push(Reverse((spent, NodeId(self.nodes.len()))));
        self.nodes.push(node);
    }

    /// Queues a node's successors. Returns whether its state is terminal.
    fn expand(&mut self, id: NodeId, position: &Position, spent: u32) -> bool {
        let state = &position.state;
        let mut choices = Vec::new();
        self.timed.actions(state, &mut choices);

        let mut is_terminal = true;
        for choice in choices {
            // A move that only the timers forbid doesn't make a state terminal, so the untimed model decides that.
            let Some((untimed, violated)) = self.untimed_successor(state, choice) else { continue };
            is_terminal &= self.timed.is_fault(choice);

            let successor = match self.pruning {
                Pruning::Nothing => Some(untimed),
                Pruning::ByZones | Pruning::BySchedules => self.timed_successor(state, choice),
            };
            let Some(successor) = successor else { continue };

            let next = self.timed.world.move_of(choice);
            let cost = cost(self.timed.world, Timed::location(state), next, position.last_actor);
            let position = Position {
                state: successor,
                last_actor: next.actor.or(position.last_actor),
                is_violated: violated.contains(self.property),
            };
            self.push(spent + cost, Node { position, parent: Some((id, choice)) });
        }
        is_terminal
    }

    /// The successor with its zone left as it is, and what the move violates. `None` if the move changes nothing.
    fn untimed_successor(
        &mut self,
        state: &[u32],
        choice: Choice,
    ) -> Option<(Vec<u32>, PropertySet)> {
        let mut successor = state.to_vec();
        let violated = self.timed.world.next_state(Timed::location_mut(&mut successor), choice)?;
        (successor != state).then_some((successor, violated))
    }

    /// `None` if the move doesn't fit the timers.
    fn timed_successor(&mut self, state: &[u32], choice: Choice) -> Option<Vec<u32>> {
        let mut successor = state.to_vec();
        self.timed.next_state(&mut successor, choice)?;
        Some(successor)
    }

    fn lacks_schedule(&mut self, id: NodeId) -> bool {
        if self.pruning != Pruning::BySchedules {
            return false;
        }
        let path = self.path_to(id);
        !has_schedule(self.timed.world, &path, self.pace)
    }

    fn confirm(&mut self, id: NodeId) -> Option<Discovery> {
        let property = self.property;
        let path = self.path_to(id);
        let is_right = |violated: PropertySet| violated.contains(property);
        let example = confirmed_example(self.timed.world, &path, self.pace, is_right)?;
        Some(Discovery { property, path, example: Some(example) })
    }

    fn path_to(&self, mut id: NodeId) -> Vec<Choice> {
        let mut path = Vec::new();
        while let Some((parent, choice)) = self.nodes[id.0].parent {
            path.push(choice);
            id = parent;
        }
        path.reverse();
        path
    }
}
