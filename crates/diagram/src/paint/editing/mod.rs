//! What only an editor's picture has: stops, highlighted causes, and the playhead.

pub mod path;
pub mod playhead;
pub mod stops;

use crate::story::{HandleId, StopId};
use fencelab::{time::Ms, verdict::Property};

/// The editor state that the diagram draws.
pub struct Controls {
    /// The id of the element that tells a screen reader how to use the stops.
    pub help_id: String,
    /// The handle being dragged.
    pub held: Option<HandleId>,
    /// The time that the handle has snapped to.
    pub snapped: Option<Ms>,
    /// The time of the playhead; `None` is the end.
    pub stand: Option<Ms>,
    /// The property whose blamed events the reader has highlighted.
    pub lit: Option<Property>,
    /// Whether the text has changed since and has errors.
    pub is_old: bool,
}

impl Controls {
    /// Whether this stop is being dragged.
    pub(super) fn holds(&self, id: StopId) -> bool {
        self.held.is_some_and(|held| StopId::Handle(held) == id)
    }
}
