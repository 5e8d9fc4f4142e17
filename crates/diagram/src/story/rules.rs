//! What the locks and stores of a timeline go by.

use fencelab::{ids::StoreId, store::Policy, timeline::ast::Timeline, token::TokenSource};

/// What a store checks.
#[must_use]
pub fn policy(timeline: &Timeline, store: StoreId) -> Policy {
    timeline.stores.get(store.index()).map_or(Policy::Any, |spec| spec.policy.value)
}

/// Whether some tokens have no meaningful order.
#[must_use]
pub fn has_uuids(timeline: &Timeline) -> bool {
    timeline.locks.iter().any(|lock| lock.tokens.value == TokenSource::Uuid)
}
