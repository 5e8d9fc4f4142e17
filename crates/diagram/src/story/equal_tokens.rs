//! Whether `>` and `≥` make a difference in a story. Only then do labels and buttons spell out a store's rule.

use super::Story;
use fencelab::{
    ids::StoreId,
    sim::{EventKind, Place},
};
use std::collections::BTreeSet;

impl Story {
    /// Whether a store is shown the same token twice, by writes or raises.
    #[must_use]
    pub fn has_equal_tokens(&self, store: StoreId) -> bool {
        let mut seen = BTreeSet::new();
        let at_store =
            self.run.events.iter().filter(|event| event.kind.place() == Place::Store(store));
        let mut tokens = at_store.filter_map(|event| match event.kind {
            EventKind::Raised { token, .. } => Some(token),
            EventKind::WriteAccepted { request } | EventKind::WriteRejected { request, .. } => {
                request.token
            }
            _ => None,
        });
        tokens.any(|token| !seen.insert(token))
    }
}
