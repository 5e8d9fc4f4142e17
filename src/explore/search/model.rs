//! What a search needs to know of a system.

use super::enum_set::{EnumSet, Member};

/// A transition system with safety properties. Every state of one model has the same length.
pub trait Model {
    /// Something that can happen next.
    type Action: Copy;

    /// Something that a state or an action can violate.
    type Property: Member;

    /// The state in which every run begins.
    fn init_state(&self) -> Vec<u32>;

    /// Adds the actions that may be enabled in this state.
    fn actions(&self, state: &[u32], actions: &mut Vec<Self::Action>);

    /// Replaces the state by its successor, and returns the properties that the action violates. `None` if the action
    /// turns out to be disabled.
    fn next_state(
        &mut self,
        state: &mut [u32],
        action: Self::Action,
    ) -> Option<EnumSet<Self::Property>>;

    /// Whether the action is a fault. A fault needn't happen, so a run may end although one is enabled.
    fn is_fault(&self, action: Self::Action) -> bool;

    /// Whether a state in which only faults are enabled is terminal. It isn't if, for example, only timers block its other
    /// actions: no real run gets stuck there.
    fn can_end(&mut self, _state: &[u32]) -> bool {
        true
    }

    /// The properties that a state violates. Some, such as a `finally` goal, apply only to terminal states.
    fn violated_in(&self, _state: &[u32], _is_terminal: bool) -> EnumSet<Self::Property> {
        EnumSet::EMPTY
    }

    /// About how much memory the model's own tables take.
    fn bytes(&self) -> usize;
}
